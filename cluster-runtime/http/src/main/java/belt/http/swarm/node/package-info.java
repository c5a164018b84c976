/// This node as the routes see it, and what every route needs: the leader, lookups, filters.
@NullMarked
package belt.http.swarm.node;

import org.jspecify.annotations.NullMarked;
