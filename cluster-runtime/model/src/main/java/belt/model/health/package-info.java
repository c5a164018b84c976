/// The problems that the leader detects, and the receivers of its alerts.
@NullMarked
package belt.model.health;

import org.jspecify.annotations.NullMarked;
