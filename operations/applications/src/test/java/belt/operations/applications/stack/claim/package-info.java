@NullMarked
package belt.operations.applications.stack.claim;

import org.jspecify.annotations.NullMarked;
