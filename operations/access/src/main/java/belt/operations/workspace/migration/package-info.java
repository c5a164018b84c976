/// Machines and clusters that other programs made, as records of belt.
@NullMarked
package belt.operations.workspace.migration;

import org.jspecify.annotations.NullMarked;
