@NullMarked
package belt.operations.applications.stack.merge;

import org.jspecify.annotations.NullMarked;
