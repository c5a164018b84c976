/// Serves routes: keeps the proxy and its certificates as the services ask for them.
@NullMarked
package belt.control.https;

import org.jspecify.annotations.NullMarked;
