/// Measures a cluster.
@NullMarked
package belt.operations.diagnosis.bench;

import org.jspecify.annotations.NullMarked;
