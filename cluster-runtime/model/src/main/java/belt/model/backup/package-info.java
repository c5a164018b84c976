/// Settings, snapshots and results of volume backups.
@NullMarked
package belt.model.backup;

import org.jspecify.annotations.NullMarked;
