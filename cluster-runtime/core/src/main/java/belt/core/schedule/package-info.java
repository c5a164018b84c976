/// When jobs run: read by the operator, who checks a file, and by the leader.
@NullMarked
package belt.core.schedule;

import org.jspecify.annotations.NullMarked;
