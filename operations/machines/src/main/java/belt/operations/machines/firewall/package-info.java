/// The rules at providers that protect a cluster.
@NullMarked
package belt.operations.machines.firewall;

import org.jspecify.annotations.NullMarked;
