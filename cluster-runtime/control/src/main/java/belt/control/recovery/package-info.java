/// Restores the volumes of dead nodes from their backups.
@NullMarked
package belt.control.recovery;

import org.jspecify.annotations.NullMarked;
