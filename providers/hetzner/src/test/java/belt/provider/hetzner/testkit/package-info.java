/// A fake of Hetzner Cloud's API.
@NullMarked
package belt.provider.hetzner.testkit;

import org.jspecify.annotations.NullMarked;
