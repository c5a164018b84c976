/// The leader's soft state about images: who has which, who sends to whom, who keeps them.
@NullMarked
package belt.control.image;

import org.jspecify.annotations.NullMarked;
