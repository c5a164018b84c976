/// Learns that the cloud takes this machine back.
@NullMarked
package belt.agent.spot;

import org.jspecify.annotations.NullMarked;
