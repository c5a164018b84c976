/// Commands about operations of a cluster.
@NullMarked
package belt.cli.command.op;

import org.jspecify.annotations.NullMarked;
