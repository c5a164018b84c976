/// Compares a compose application with a cluster, and makes the difference true.
@NullMarked
package belt.operations.applications.stack;

import org.jspecify.annotations.NullMarked;
