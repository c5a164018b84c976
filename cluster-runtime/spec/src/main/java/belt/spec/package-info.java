/// The defaults and the comparison of specs, shared by the API server and its client.
@NullMarked
package belt.spec;

import org.jspecify.annotations.NullMarked;
