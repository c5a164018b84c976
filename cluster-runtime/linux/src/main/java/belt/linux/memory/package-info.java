/// The memory of this process.
@NullMarked
package belt.linux.memory;

import org.jspecify.annotations.NullMarked;
