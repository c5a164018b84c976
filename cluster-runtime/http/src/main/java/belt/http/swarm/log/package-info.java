/// Routes of logs, and of what else only the node itself can tell.
@NullMarked
package belt.http.swarm.log;

import org.jspecify.annotations.NullMarked;
