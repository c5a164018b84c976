/// The upgrade of beltd on workers, which the leader runs.
@NullMarked
package belt.model.upgrade;

import org.jspecify.annotations.NullMarked;
