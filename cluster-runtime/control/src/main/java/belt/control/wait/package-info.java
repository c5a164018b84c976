/// Decides when services are as far as a deployment or a client needs them, and when waiting cannot help.
@NullMarked
package belt.control.wait;

import org.jspecify.annotations.NullMarked;
