/// When jobs run: read by the operator, who checks a file, and by the leader.
@NullMarked
package belt.model.schedule;

import org.jspecify.annotations.NullMarked;
