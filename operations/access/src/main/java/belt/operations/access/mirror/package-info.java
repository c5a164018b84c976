/// The copy of `.belt/NAME` that the cluster keeps, and the lease under which machines are changed: docs/design/mirror.md.
@NullMarked
package belt.operations.access.mirror;

import org.jspecify.annotations.NullMarked;
