/// Compose projects in a cluster: what `belt compose` adds to stacks.
@NullMarked
package belt.operations.applications.project;

import org.jspecify.annotations.NullMarked;
