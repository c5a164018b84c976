/// Inspects a cluster and explains its problems and its history.
@NullMarked
package belt.operations.diagnosis;

import org.jspecify.annotations.NullMarked;
