/// The cluster labels and secrets in which older versions store belt's state. These formats are released and must not change.
@NullMarked
package belt.model.state.legacy;

import org.jspecify.annotations.NullMarked;
