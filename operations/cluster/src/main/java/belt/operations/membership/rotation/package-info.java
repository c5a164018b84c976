/// Rotation of a cluster's keys.
@NullMarked
package belt.operations.membership.rotation;

import org.jspecify.annotations.NullMarked;
