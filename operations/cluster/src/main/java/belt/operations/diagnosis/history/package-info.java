/// Takes changes of the cluster back.
@NullMarked
package belt.operations.diagnosis.history;

import org.jspecify.annotations.NullMarked;
