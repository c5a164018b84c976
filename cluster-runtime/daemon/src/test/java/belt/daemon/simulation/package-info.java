@NullMarked
package belt.daemon.simulation;

import org.jspecify.annotations.NullMarked;
