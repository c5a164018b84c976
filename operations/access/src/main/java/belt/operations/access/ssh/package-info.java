/// How to log in to a cluster's machines: keys, host keys, the operator's own ssh_config.
@NullMarked
package belt.operations.access.ssh;

import org.jspecify.annotations.NullMarked;
