/// Reads stored secrets, and recognizes the values that credentials have had.
@NullMarked
package belt.control.secret;

import org.jspecify.annotations.NullMarked;
