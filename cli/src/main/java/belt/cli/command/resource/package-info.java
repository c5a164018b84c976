/// Commands about what services refer to by name: secrets, configs and networks.
@NullMarked
package belt.cli.command.resource;

import org.jspecify.annotations.NullMarked;
