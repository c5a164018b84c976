/// Starts, stops, restarts and resizes the machines of a running cluster.
@NullMarked
package belt.operations.membership.power;

import org.jspecify.annotations.NullMarked;
