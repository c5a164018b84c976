/// Machines and clusters that other programs made, as records of belt.
@NullMarked
package belt.operations.compat.migration;

import org.jspecify.annotations.NullMarked;
