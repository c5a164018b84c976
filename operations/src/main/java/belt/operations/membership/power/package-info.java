/// Machines started, stopped, restarted and resized in turn, so that the cluster keeps running.
@NullMarked
package belt.operations.membership.power;

import org.jspecify.annotations.NullMarked;
