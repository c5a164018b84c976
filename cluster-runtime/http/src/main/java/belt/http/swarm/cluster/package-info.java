/// Routes of the cluster itself: members, operators, tickets, backups.
@NullMarked
package belt.http.swarm.cluster;

import org.jspecify.annotations.NullMarked;
