/// Certificates for other operators of a cluster.
@NullMarked
package belt.operations.access.operator;

import org.jspecify.annotations.NullMarked;
