/// How a service asks to be scaled by its load.
@NullMarked
package belt.core.scale;

import org.jspecify.annotations.NullMarked;
