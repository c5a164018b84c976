/// Plans the project's files that a stack mounts.
@NullMarked
package belt.operations.applications.stack.mount;

import org.jspecify.annotations.NullMarked;
