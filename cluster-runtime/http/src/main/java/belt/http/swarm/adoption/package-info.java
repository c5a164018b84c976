/// The routes with which a node takes over a project from Docker Compose.
@NullMarked
package belt.http.swarm.adoption;

import org.jspecify.annotations.NullMarked;
