@NullMarked
package belt.operations.applications.stack;

import org.jspecify.annotations.NullMarked;
