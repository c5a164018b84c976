/// Runs the backup jobs of volumes with restic.
@NullMarked
package belt.agent.backup;

import org.jspecify.annotations.NullMarked;
