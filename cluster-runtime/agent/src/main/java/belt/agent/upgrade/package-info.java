/// Replaces the beltd of this node when the leader says so.
@NullMarked
package belt.agent.upgrade;

import org.jspecify.annotations.NullMarked;
