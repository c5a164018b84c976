/// Tests of routes, the proxy and certificates.
@NullMarked
package belt.control.https;

import org.jspecify.annotations.NullMarked;
