/// The curve P-256 for processes that end within a second.
@NullMarked
package belt.pki.curve;

import org.jspecify.annotations.NullMarked;
