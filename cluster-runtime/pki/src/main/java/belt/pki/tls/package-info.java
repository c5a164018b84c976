/// Decides whether the other end of a connection is accepted, and as whom.
@NullMarked
package belt.pki.tls;

import org.jspecify.annotations.NullMarked;
