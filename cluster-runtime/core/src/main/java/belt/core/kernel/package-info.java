/// The kernel limits that both the installation and beltd set.
@NullMarked
package belt.core.kernel;

import org.jspecify.annotations.NullMarked;
