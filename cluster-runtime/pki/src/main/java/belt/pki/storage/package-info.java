/// A node's certificate and keys on its disk, and the keys that encrypt them.
@NullMarked
package belt.pki.storage;

import org.jspecify.annotations.NullMarked;
