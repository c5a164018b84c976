/// What classic Swarm and the importers need.
@NullMarked
package belt.operations.compat;

import org.jspecify.annotations.NullMarked;
