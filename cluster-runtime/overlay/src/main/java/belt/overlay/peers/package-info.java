/// Finds the nodes that have stopped answering, without a manager.
@NullMarked
package belt.overlay.peers;

import org.jspecify.annotations.NullMarked;
