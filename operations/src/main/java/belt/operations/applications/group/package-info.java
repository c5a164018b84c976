/// What the controller of groups reports, for all who read it.
@NullMarked
package belt.operations.applications.group;

import org.jspecify.annotations.NullMarked;
