/// Keeps the DNS records of routed hosts on healthy nodes, and publishes DNS-01 challenges.
@NullMarked
package belt.control.dns;

import org.jspecify.annotations.NullMarked;
