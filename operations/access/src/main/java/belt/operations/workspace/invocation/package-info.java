/// The session of an operation: environment, options, talk with the operator. The command line makes one per command.
@NullMarked
package belt.operations.workspace.invocation;

import org.jspecify.annotations.NullMarked;
