/// Decides what becomes of the bind mounts of a Compose project, and packs their files.
@NullMarked
package belt.operations.applications.bind;

import org.jspecify.annotations.NullMarked;
