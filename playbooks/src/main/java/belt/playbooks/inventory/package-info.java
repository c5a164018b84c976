/// Hosts, their groups and their variables.
@NullMarked
package belt.playbooks.inventory;

import org.jspecify.annotations.NullMarked;
