/// What the readers of cluster files and compose files share.
@NullMarked
package belt.operations.file;

import org.jspecify.annotations.NullMarked;
