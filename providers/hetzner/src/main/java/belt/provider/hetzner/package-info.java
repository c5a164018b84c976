/// Hetzner Cloud as a machine provider.
@NullMarked
package belt.provider.hetzner;

import org.jspecify.annotations.NullMarked;
