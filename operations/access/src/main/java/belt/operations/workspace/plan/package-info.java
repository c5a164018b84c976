/// Plans as data: what a command would change, for people, for programs and for comparison.
@NullMarked
package belt.operations.workspace.plan;

import org.jspecify.annotations.NullMarked;
