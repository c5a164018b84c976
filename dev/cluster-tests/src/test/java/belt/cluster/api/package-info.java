/// Compares the API of belt with that of Docker Swarm.
@NullMarked
package belt.cluster.api;

import org.jspecify.annotations.NullMarked;
