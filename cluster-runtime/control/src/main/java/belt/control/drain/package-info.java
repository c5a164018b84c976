/// Carries out drains within the disruption limits of their services.
@NullMarked
package belt.control.drain;

import org.jspecify.annotations.NullMarked;
