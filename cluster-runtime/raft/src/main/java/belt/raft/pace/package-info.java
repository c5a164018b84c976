/// How slow the managers are seen to be, and the timeouts that follow from it.
@NullMarked
package belt.raft.pace;

import org.jspecify.annotations.NullMarked;
