/// The process that gives local machines the name servers and the HTTP proxy of their host.
@NullMarked
package belt.provider.local.relay;

import org.jspecify.annotations.NullMarked;
