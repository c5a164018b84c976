/// What `lookup`, `query` and `with_…` read on the operator's machine.
@NullMarked
package belt.playbooks.lookup;

import org.jspecify.annotations.NullMarked;
