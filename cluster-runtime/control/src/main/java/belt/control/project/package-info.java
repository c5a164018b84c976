/// Previews of projects: temporary stacks that the leader fills and removes. Dry runs are in `belt.control.preview`.
@NullMarked
package belt.control.project;

import org.jspecify.annotations.NullMarked;
