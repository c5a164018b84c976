/// What tasks use, and the scaling of services by it.
@NullMarked
package belt.control.scale;

import org.jspecify.annotations.NullMarked;
