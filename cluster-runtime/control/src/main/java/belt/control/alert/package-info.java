/// Sends alerts and heartbeats to webhooks.
@NullMarked
package belt.control.alert;

import org.jspecify.annotations.NullMarked;
