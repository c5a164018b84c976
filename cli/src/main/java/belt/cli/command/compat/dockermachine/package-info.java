/// Docker Machine's verbs, `belt machine …`: its words, flags, lines and exit codes over belt's own operations.
@NullMarked
package belt.cli.command.compat.dockermachine;

import org.jspecify.annotations.NullMarked;
