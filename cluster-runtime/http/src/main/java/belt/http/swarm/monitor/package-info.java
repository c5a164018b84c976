/// Routes of events, metrics, history and diagnosis.
@NullMarked
package belt.http.swarm.monitor;

import org.jspecify.annotations.NullMarked;
