/// Upgrades the workers in waves.
@NullMarked
package belt.control.upgrade;

import org.jspecify.annotations.NullMarked;
