/// The TLS files of the node's API, and the checks of peers that go beyond their certificates.
@NullMarked
package belt.daemon.trust;

import org.jspecify.annotations.NullMarked;
