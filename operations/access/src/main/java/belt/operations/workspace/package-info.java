/// The operator's computer: the `.belt` directory, accounts, input files and the session of a command.
@NullMarked
package belt.operations.workspace;

import org.jspecify.annotations.NullMarked;
