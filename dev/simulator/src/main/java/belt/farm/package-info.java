/// Machines that belt can log in to by the thousand, for `dev/bench/farm` and `dev/bench/fleet`. A tool for developers, not shipped.
@NullMarked
package belt.farm;

import org.jspecify.annotations.NullMarked;
