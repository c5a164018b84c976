/// Joins, drains, restarts, upgrades and removes nodes.
@NullMarked
package belt.operations.membership;

import org.jspecify.annotations.NullMarked;
