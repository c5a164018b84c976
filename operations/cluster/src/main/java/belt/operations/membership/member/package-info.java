/// Changes, drains, replaces and removes the nodes of a running cluster.
@NullMarked
package belt.operations.membership.member;

import org.jspecify.annotations.NullMarked;
