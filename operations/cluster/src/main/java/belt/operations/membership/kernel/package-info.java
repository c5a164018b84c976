/// Changes the cluster's kernel settings, and follows them to the nodes.
@NullMarked
package belt.operations.membership.kernel;

import org.jspecify.annotations.NullMarked;
