/// The controller that keeps groups of workers whole and between their bounds.
@NullMarked
package belt.operations.up.autoscale;

import org.jspecify.annotations.NullMarked;
