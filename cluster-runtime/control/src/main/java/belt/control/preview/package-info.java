/// Plays proposed changes through on a copy of the store, with the real scheduler.
@NullMarked
package belt.control.preview;

import org.jspecify.annotations.NullMarked;
