/// Modules that change accounts, packages, services and the system's settings.
@NullMarked
package belt.playbooks.module.system;

import org.jspecify.annotations.NullMarked;
