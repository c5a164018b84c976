/// Plans the snapshot that precedes the risky steps of a deployment.
@NullMarked
package belt.operations.applications.stack.snapshot;

import org.jspecify.annotations.NullMarked;
