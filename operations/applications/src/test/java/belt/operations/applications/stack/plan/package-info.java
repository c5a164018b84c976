@NullMarked
package belt.operations.applications.stack.plan;

import org.jspecify.annotations.NullMarked;
