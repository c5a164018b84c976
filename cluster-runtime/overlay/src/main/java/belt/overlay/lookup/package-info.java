/// Asks the leader for the tasks of large services, of which a node is told only some.
@NullMarked
package belt.overlay.lookup;

import org.jspecify.annotations.NullMarked;
