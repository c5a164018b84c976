/// Tar archives as streams: images and build contexts, which may be larger than the memory.
@NullMarked
package belt.core.tar;

import org.jspecify.annotations.NullMarked;
