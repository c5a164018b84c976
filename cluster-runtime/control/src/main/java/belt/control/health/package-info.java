/// Detects the problems of the cluster.
@NullMarked
package belt.control.health;

import org.jspecify.annotations.NullMarked;
