/// Copies files between the operator's host and machines.
@NullMarked
package belt.operations.access.transfer;

import org.jspecify.annotations.NullMarked;
