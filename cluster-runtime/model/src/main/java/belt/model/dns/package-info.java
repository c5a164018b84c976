/// The settings and state of the DNS records that the leader manages.
@NullMarked
package belt.model.dns;

import org.jspecify.annotations.NullMarked;
