/// Takes over a project that Docker Compose runs on a node.
@NullMarked
package belt.operations.applications.adoption;

import org.jspecify.annotations.NullMarked;
