@NullMarked
package belt.operations.workspace.plan;

import org.jspecify.annotations.NullMarked;
