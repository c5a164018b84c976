/// Runs jobs at their times.
@NullMarked
package belt.control.schedule;

import org.jspecify.annotations.NullMarked;
