/// The rules that decide whether a node can run a task. The leader applies them to its nodes, and `belt` to the nodes as they will be
/// after a change.
@NullMarked
package belt.model.placement;

import org.jspecify.annotations.NullMarked;
