/// Moves, backs up and restores volumes and the state of the cluster.
@NullMarked
package belt.operations.data;

import org.jspecify.annotations.NullMarked;
