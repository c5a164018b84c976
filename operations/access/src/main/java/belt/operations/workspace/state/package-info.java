/// The operator's files: which cluster is in use, its inventory, journal and lock.
@NullMarked
package belt.operations.workspace.state;

import org.jspecify.annotations.NullMarked;
