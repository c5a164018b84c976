/// Converts the state that earlier releases stored. The formats that it reads are released and must not change.
@NullMarked
package belt.control.migration;

import org.jspecify.annotations.NullMarked;
