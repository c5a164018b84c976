/// Machines of a cluster: made, listed, removed, and what they need on this host and in the firewall.
@NullMarked
package belt.operations.machines.machine;

import org.jspecify.annotations.NullMarked;
