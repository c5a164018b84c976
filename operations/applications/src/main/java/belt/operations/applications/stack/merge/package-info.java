/// Merges the spec of a file into a deployed service.
@NullMarked
package belt.operations.applications.stack.merge;

import org.jspecify.annotations.NullMarked;
