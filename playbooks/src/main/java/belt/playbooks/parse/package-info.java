/// Reads a playbook, and checks all that needs no node.
@NullMarked
package belt.playbooks.parse;

import org.jspecify.annotations.NullMarked;
