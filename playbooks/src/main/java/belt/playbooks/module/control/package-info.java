/// Modules that run commands, wait, and steer the play.
@NullMarked
package belt.playbooks.module.control;

import org.jspecify.annotations.NullMarked;
