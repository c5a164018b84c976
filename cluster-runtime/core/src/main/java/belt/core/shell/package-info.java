/// Shell scripts that belt runs on machines: their loader, and the shared package installation.
@NullMarked
package belt.core.shell;

import org.jspecify.annotations.NullMarked;
