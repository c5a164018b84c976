/// How a service asks to be scaled by its load.
@NullMarked
package belt.model.scale;

import org.jspecify.annotations.NullMarked;
