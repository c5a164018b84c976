/// Why a task, a service or a node is not as it should be.
@NullMarked
package belt.operations.diagnosis.why;

import org.jspecify.annotations.NullMarked;
