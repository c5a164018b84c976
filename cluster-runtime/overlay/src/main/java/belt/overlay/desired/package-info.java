/// What the kernel is to hold for the networks of a node, as data and as the text of rules.
@NullMarked
package belt.overlay.desired;

import org.jspecify.annotations.NullMarked;
