/// What Python's standard library does and Java's does not, or does differently.
@NullMarked
package belt.playbooks.python;

import org.jspecify.annotations.NullMarked;
