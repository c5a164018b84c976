/// The kinds of resources in which belt stores its own state.
@NullMarked
package belt.model.state;

import org.jspecify.annotations.NullMarked;
