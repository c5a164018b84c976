/// `belt volume`.
@NullMarked
package belt.cli.command.volume;

import org.jspecify.annotations.NullMarked;
