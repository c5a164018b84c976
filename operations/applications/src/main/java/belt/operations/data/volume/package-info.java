/// Volumes that hold their tasks: moving them between nodes, and their backups.
@NullMarked
package belt.operations.data.volume;

import org.jspecify.annotations.NullMarked;
