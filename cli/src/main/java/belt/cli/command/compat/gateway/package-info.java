/// The commands of classic Swarm: many engines as one, and where they are written down.
@NullMarked
package belt.cli.command.compat.gateway;

import org.jspecify.annotations.NullMarked;
