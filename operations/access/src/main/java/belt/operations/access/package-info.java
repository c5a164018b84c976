/// Access to a cluster: SSH, the API, certificates, operators and the mirror.
@NullMarked
package belt.operations.access;

import org.jspecify.annotations.NullMarked;
