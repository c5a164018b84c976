/// Creates, provisions and removes machines.
@NullMarked
package belt.operations.machines;

import org.jspecify.annotations.NullMarked;
