/// Values of a service's settings that do not depend on the rest of the model.
@NullMarked
package belt.model.setting;

import org.jspecify.annotations.NullMarked;
