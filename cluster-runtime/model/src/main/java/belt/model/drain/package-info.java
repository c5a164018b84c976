/// Drains, which move the tasks off nodes.
@NullMarked
package belt.model.drain;

import org.jspecify.annotations.NullMarked;
