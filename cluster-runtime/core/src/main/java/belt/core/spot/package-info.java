/// The labels by which a spot instance asks for its notice, and is drained on it.
@NullMarked
package belt.core.spot;

import org.jspecify.annotations.NullMarked;
