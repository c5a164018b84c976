/// Locks that several parts of the agent use.
@NullMarked
package belt.agent.lock;

import org.jspecify.annotations.NullMarked;
