package belt.operations.up.autoscale;

import belt.core.NameRanges;
import belt.operations.up.clusterfile.Group;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// One thing that the controller does to a group.
///
/// @param names of the machines
/// @param reason as events show it
public record GroupStep(Kind kind, Group group, List<String> names, String reason) {
    /// In the order in which they are done.
    public enum Kind {
        LABEL("labels"),
        FINISH_REMOVAL("finishes the removal of"),
        REMOVE_DEAD("removes"),
        ADD("adds"),
        REMOVE_IDLE("drains and removes");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    String text() {
        return kind.words + " " + NameRanges.of(names) + (reason.isEmpty() ? "" : ": " + reason);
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
