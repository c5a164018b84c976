/// Turning machines into nodes: the node bundle, images, the steps on each machine.
@NullMarked
package belt.operations.machines.node;

import org.jspecify.annotations.NullMarked;
