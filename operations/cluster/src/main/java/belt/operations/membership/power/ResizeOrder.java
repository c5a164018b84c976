package belt.operations.membership.power;

import belt.operations.access.api.Managers;
import belt.operations.membership.power.ResizePlan.Change;
import java.util.ArrayList;
import java.util.List;

/// Which machines are resized together. Those that are down at one time must never cost the cluster its quorum.
///
/// @param groups processed sequentially
/// @param endangered managers without which too few would answer while they are down
public record ResizeOrder(List<List<Change>> groups, List<String> endangered) {
    public static ResizeOrder of(List<Change> changes, Managers managers) {
        List<Change> live = changes.stream().filter(change -> !change.down()).toList();
        List<Change> down = changes.stream().filter(Change::down).toList();
        var groups = new ArrayList<List<Change>>();
        if (!live.isEmpty()) {
            groups.add(live);
        }
        groups.addAll(managers.inTurn(down, change -> change.machine().name()));
        return new ResizeOrder(
                groups,
                managers.vital(down.stream().map(change -> change.machine().name()).toList()));
    }
}
