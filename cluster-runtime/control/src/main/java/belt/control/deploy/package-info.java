/// Stores deployments, and carries them out.
@NullMarked
package belt.control.deploy;

import org.jspecify.annotations.NullMarked;
