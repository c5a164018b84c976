@NullMarked
package belt.cli.command.node;

import org.jspecify.annotations.NullMarked;
