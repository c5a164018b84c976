/// Keeps the machine's kernel limits at what the cluster asks for.
@NullMarked
package belt.agent.kernel;

import org.jspecify.annotations.NullMarked;
