/// The controller that keeps groups of workers whole and between their bounds.
@NullMarked
package belt.operations.autoscale;

import org.jspecify.annotations.NullMarked;
