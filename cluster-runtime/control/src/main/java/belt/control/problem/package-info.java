/// The codes of what the leader refuses.
@NullMarked
package belt.control.problem;

import org.jspecify.annotations.NullMarked;
