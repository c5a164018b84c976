/// What tasks use, and how services are scaled by it.
@NullMarked
package belt.client.usage;

import org.jspecify.annotations.NullMarked;
