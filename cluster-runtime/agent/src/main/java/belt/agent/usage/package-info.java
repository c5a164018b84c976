/// Measures the processor time and memory that the tasks of this node use.
@NullMarked
package belt.agent.usage;

import org.jspecify.annotations.NullMarked;
