/// One connection to a node, and HTTP/1.1 on it.
@NullMarked
package belt.client.link;

import org.jspecify.annotations.NullMarked;
