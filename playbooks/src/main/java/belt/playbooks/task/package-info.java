/// A task as it was read, its arguments and its result.
@NullMarked
package belt.playbooks.task;

import org.jspecify.annotations.NullMarked;
