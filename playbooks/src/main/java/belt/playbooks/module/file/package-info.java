/// Modules that read and write files.
@NullMarked
package belt.playbooks.module.file;

import org.jspecify.annotations.NullMarked;
