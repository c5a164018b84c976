/// Operations of a cluster, seen and taken over from any operator's machine.
@NullMarked
package belt.operations.membership.operation;

import org.jspecify.annotations.NullMarked;
