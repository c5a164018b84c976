/// Compares a cluster file with what exists, and makes the difference true.
@NullMarked
package belt.operations.up;

import org.jspecify.annotations.NullMarked;
