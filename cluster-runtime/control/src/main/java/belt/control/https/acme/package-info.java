/// Speaks to certificate authorities. Loaded only once a route needs a certificate of one.
@NullMarked
package belt.control.https.acme;

import org.jspecify.annotations.NullMarked;
