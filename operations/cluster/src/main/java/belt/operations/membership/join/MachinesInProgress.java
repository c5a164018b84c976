package belt.operations.membership.join;

import belt.operations.machines.creation.ClusterLedger;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Item;
import belt.operations.machines.creation.Stage;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Machines of unfinished creates, by id, with their progress.
///
/// @param items id → how far it is; only those that are not at the end of their create
/// @param unseen how many have no id yet
public record MachinesInProgress(Map<String, Item> items, long unseen) {
    public static final MachinesInProgress NOTHING = new MachinesInProgress(Map.of(), 0);

    /// Costs next to nothing where no create is open.
    public static MachinesInProgress of(ClusterState cluster, InstantSource clock) {
        if (cluster.journal(clock).isEmpty()) {
            return NOTHING;
        }

        List<Creation> open = Creation.unfinished(ClusterLedger.of(cluster, clock), clock);
        var items = new HashMap<String, Item>();
        long unseen = 0;
        for (Creation creation : open) {
            Stage goal = Finishes.goal(creation);
            for (Item item : creation.items()) {
                if (item.id().isEmpty()) {
                    unseen++;
                } else if (!item.stage().isAtLeast(goal)) {
                    items.put(item.id(), item);
                }
            }
        }
        return new MachinesInProgress(items, unseen);
    }

    public @Nullable Item find(Machine machine) {
        return items.get(machine.id());
    }

    /// How far an item is, and why it got no further.
    public static String words(Item item) {
        Item.Failure failure = item.failure();
        return failure == null
                ? item.stage().word()
                : "not " + failure.at().word() + ": " + failure.reason();
    }
}
