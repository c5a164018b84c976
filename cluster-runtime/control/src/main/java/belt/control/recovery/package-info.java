/// Hands volumes over to other copies and nodes: restores, moves, and the recovery of dead nodes.
@NullMarked
package belt.control.recovery;

import org.jspecify.annotations.NullMarked;
