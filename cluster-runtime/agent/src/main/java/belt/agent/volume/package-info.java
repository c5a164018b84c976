/// The volumes on the disk of this node: their identities and their copies.
@NullMarked
package belt.agent.volume;

import org.jspecify.annotations.NullMarked;
