/// Plans the releases of a stack, and rollbacks.
@NullMarked
package belt.operations.applications.stack.release;

import org.jspecify.annotations.NullMarked;
