/// Runs plays: the order of tasks, and each node's variables and results.
@NullMarked
package belt.playbooks.run;

import org.jspecify.annotations.NullMarked;
