/// Operations that change machines and clusters, for any caller: nothing here parses a command line or prints.
@NullMarked
package belt.operations;

import org.jspecify.annotations.NullMarked;
