/// A stack as its files define it, and as the cluster has it. The packages below this one plan the difference.
@NullMarked
package belt.operations.applications.stack;

import org.jspecify.annotations.NullMarked;
