package belt.operations.machines.creation;

import belt.core.BeltException;
import belt.operations.workspace.state.Journal;
import belt.provider.Machine;
import belt.provider.Selection;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// Waits until the names of just removed machines are free. Listings may show those machines for a while, and a plan
/// would take them for existing ones.
public final class FreeNames {
    private FreeNames() {}

    /// @throws BeltException.StillRunning if the provider still lists some after the timeout
    public static void await(CreationContext context, Collection<String> names)
            throws InterruptedException {
        Set<String> gone = context.ledger().removedSince(context.now().minus(Journal.REMOVAL_LAG));
        if (gone.isEmpty()) {
            return;
        }
        Instant deadline = context.now().plus(context.timeout());
        while (true) {
            List<String> left =
                    context.provider().list(Selection.cluster()).stream()
                            .filter(machine -> gone.contains(machine.id()))
                            .map(Machine::name)
                            .filter(names::contains)
                            .toList();
            if (left.isEmpty()) {
                return;
            }
            if (!context.now().isBefore(deadline)) {
                throw new BeltException.StillRunning(
                        CreationProblem.NAME_NOT_FREE,
                        left.getFirst()
                                + (left.size() == 1 ? "" : " and " + (left.size() - 1) + " more")
                                + ": the provider still lists the removed machine");
            }
            context.stop().check();
            left.forEach(name ->
                    context.progress().state(name, "waiting for the old machine to be deleted"));
            context.pause(left.size() + " removed machines to disappear");
        }
    }
}
