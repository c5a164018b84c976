/// Plans and runs rolling upgrades of managers and workers.
@NullMarked
package belt.operations.membership.upgrade;

import org.jspecify.annotations.NullMarked;
