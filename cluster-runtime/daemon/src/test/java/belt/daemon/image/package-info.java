/// Images between nodes in one process.
@NullMarked
package belt.daemon.image;

import org.jspecify.annotations.NullMarked;
