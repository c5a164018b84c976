/// A cluster as operations work on it: its provider, its credentials, its keys.
@NullMarked
package belt.operations.workspace.cluster;

import org.jspecify.annotations.NullMarked;
