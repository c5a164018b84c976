/// Named accounts at providers, and where their secrets come from.
@NullMarked
package belt.operations.workspace.credential;

import org.jspecify.annotations.NullMarked;
