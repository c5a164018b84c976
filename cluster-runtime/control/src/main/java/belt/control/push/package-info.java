/// Sends the cluster's metrics to a database.
@NullMarked
package belt.control.push;

import org.jspecify.annotations.NullMarked;
