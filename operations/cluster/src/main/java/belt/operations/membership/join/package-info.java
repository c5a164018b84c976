/// Initializes a cluster and joins nodes to it: through their APIs, or by themselves with a ticket at their first boot.
@NullMarked
package belt.operations.membership.join;

import org.jspecify.annotations.NullMarked;
