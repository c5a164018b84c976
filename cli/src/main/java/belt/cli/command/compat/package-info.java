/// The commands of Docker Machine and classic Swarm, and the importers.
@NullMarked
package belt.cli.command.compat;

import org.jspecify.annotations.NullMarked;
