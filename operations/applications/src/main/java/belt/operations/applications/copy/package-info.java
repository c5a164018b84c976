/// Copies files between this computer and containers.
@NullMarked
package belt.operations.applications.copy;

import org.jspecify.annotations.NullMarked;
