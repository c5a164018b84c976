/// Operations of a cluster, seen and taken over from any operator's machine.
@NullMarked
package belt.operations.membership.tracking;

import org.jspecify.annotations.NullMarked;
