@NullMarked
package belt.operations.applications.stack.image;

import org.jspecify.annotations.NullMarked;
