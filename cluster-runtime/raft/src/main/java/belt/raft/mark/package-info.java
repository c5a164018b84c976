/// Indexes of the log that are kept beside it.
@NullMarked
package belt.raft.mark;

import org.jspecify.annotations.NullMarked;
