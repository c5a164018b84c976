@NullMarked
package belt.operations.applications.monitor;

import org.jspecify.annotations.NullMarked;
