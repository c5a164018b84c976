/// The nodes' Docker API as a cluster's operator reaches it: which machine to ask, and what may be changed.
@NullMarked
package belt.operations.access.api;

import org.jspecify.annotations.NullMarked;
