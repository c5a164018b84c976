@NullMarked
package belt.operations.applications.stack.snapshot;

import org.jspecify.annotations.NullMarked;
