package belt.operations.up.autoscale;

import belt.core.NameRanges;
import belt.model.state.GroupAction;
import belt.operations.up.clusterfile.Group;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// One thing that the controller does to a group.
///
/// @param names of the machines
/// @param reason as events show it
public record GroupStep(GroupAction kind, Group group, List<String> names, String reason) {
    String text() {
        String verb =
                switch (kind) {
                    case LABEL -> "labels";
                    case FINISH_REMOVAL -> "finishes the removal of";
                    case REMOVE_DEAD -> "removes";
                    case ADD -> "adds";
                    case REMOVE_IDLE -> "drains and removes";
                };
        return verb + " " + NameRanges.of(names) + (reason.isEmpty() ? "" : ": " + reason);
    }

    PlannedChange planned() {
        return switch (kind) {
            case LABEL -> PlannedChange.update("node", NameRanges.of(names), "labels of its group");
            case ADD -> PlannedChange.create("machine", NameRanges.of(names), reason);
            case FINISH_REMOVAL, REMOVE_DEAD, REMOVE_IDLE ->
                    PlannedChange.remove("machine", NameRanges.of(names), reason);
        };
    }
}
