/// How a task reaches a node or the operator's machine, and the facts read there.
@NullMarked
package belt.playbooks.connection;

import org.jspecify.annotations.NullMarked;
