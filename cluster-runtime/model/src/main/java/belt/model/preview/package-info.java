/// A change that is only proposed, and what the leader expects it to do.
@NullMarked
package belt.model.preview;

import org.jspecify.annotations.NullMarked;
