@NullMarked
package belt.operations.plan;

import org.jspecify.annotations.NullMarked;
