/// The steps that change a stack, and their preparation for the leader.
@NullMarked
package belt.operations.applications.stack.plan;

import org.jspecify.annotations.NullMarked;
