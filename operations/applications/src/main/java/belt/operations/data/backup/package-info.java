/// A cluster's whole state in one encrypted file, and a cluster that continues from it.
@NullMarked
package belt.operations.data.backup;

import org.jspecify.annotations.NullMarked;
