/// Combines the other packages into the plan of a deployment or a pull.
@NullMarked
package belt.operations.applications.stack.planner;

import org.jspecify.annotations.NullMarked;
