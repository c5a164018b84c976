/// The kernel settings that nodes should have, and what they report about them.
@NullMarked
package belt.model.kernel;

import org.jspecify.annotations.NullMarked;
