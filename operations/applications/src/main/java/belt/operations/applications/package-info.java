/// Services, stacks, Compose files, images and routes.
@NullMarked
package belt.operations.applications;

import org.jspecify.annotations.NullMarked;
