/// What the readers of cluster files and compose files share.
@NullMarked
package belt.operations.workspace.file;

import org.jspecify.annotations.NullMarked;
