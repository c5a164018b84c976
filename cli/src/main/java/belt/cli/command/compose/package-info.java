/// `belt compose`: the commands of Docker Compose, on a cluster.
@NullMarked
package belt.cli.command.compose;

import org.jspecify.annotations.NullMarked;
