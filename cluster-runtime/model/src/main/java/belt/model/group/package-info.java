/// What nodes and operators alike know of groups that heal and scale.
@NullMarked
package belt.model.group;

import org.jspecify.annotations.NullMarked;
