@NullMarked
package belt.provider.hetzner;

import org.jspecify.annotations.NullMarked;
