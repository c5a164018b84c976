/// Takes machines through a list of steps in batches, so that the cluster keeps working.
@NullMarked
package belt.operations.membership.rolling;

import org.jspecify.annotations.NullMarked;
