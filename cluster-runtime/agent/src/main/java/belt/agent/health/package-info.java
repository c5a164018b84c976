/// Measures the node's disks, memory and certificates for the leader's list of problems.
@NullMarked
package belt.agent.health;

import org.jspecify.annotations.NullMarked;
