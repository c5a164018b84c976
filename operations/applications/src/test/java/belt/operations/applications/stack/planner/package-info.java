@NullMarked
package belt.operations.applications.stack.planner;

import org.jspecify.annotations.NullMarked;
