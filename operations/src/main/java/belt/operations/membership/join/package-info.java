/// Machines that join the cluster by themselves, from their first boot: tickets, the preparation of the managers, and
/// the wait until they have joined. See docs/design/cli.md.
@NullMarked
package belt.operations.membership.join;

import org.jspecify.annotations.NullMarked;
