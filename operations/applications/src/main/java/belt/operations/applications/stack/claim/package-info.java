/// Plans the volumes of a stack, and their claims.
@NullMarked
package belt.operations.applications.stack.claim;

import org.jspecify.annotations.NullMarked;
