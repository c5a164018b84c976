/// Routes of networks, and of the engine's containers that attach to them.
@NullMarked
package belt.http.swarm.network;

import org.jspecify.annotations.NullMarked;
