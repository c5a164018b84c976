package belt.operations.up.autoscale;

import belt.core.NameRanges;
import belt.model.state.GroupAction;
import belt.operations.up.clusterfile.Group;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One thing that the controller does to a group.
///
/// @param names of the machines
/// @param reason as events show it
/// @param counterparts the other half of a replacement, which follows under the same lock: the dead machines to remove after
///     an addition, or the machines to add after a removal
record GroupStep(
        GroupAction kind,
        Group group,
        List<String> names,
        String reason,
        List<String> counterparts) {
    GroupStep(GroupAction kind, Group group, List<String> names, String reason) {
        this(kind, group, names, reason, List.of());
    }

    /// This step for its first machines only.
    GroupStep limit(int count) {
        return new GroupStep(
                kind,
                group,
                names.stream().limit(count).toList(),
                reason,
                counterparts.stream().limit(count).toList());
    }

    Optional<GroupStep> findFollowUp() {
        if (counterparts.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                kind == GroupAction.ADD
                        ? new GroupStep(GroupAction.REMOVE_DEAD, group, counterparts, "dead")
                        : new GroupStep(
                                GroupAction.ADD,
                                group,
                                counterparts,
                                "replaces " + NameRanges.of(names)));
    }

    Stream<GroupStep> withFollowUp() {
        return Stream.concat(Stream.of(this), findFollowUp().stream());
    }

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
            case LABEL ->
                    PlannedChange.update(
                            "node", NameRanges.of(names), Phrase.note("labels of its group"));
            case ADD ->
                    PlannedChange.create("machine", NameRanges.of(names), Phrase.note(reason))
                            .binding(kind);
            case FINISH_REMOVAL, REMOVE_DEAD, REMOVE_IDLE ->
                    PlannedChange.remove("machine", NameRanges.of(names), Phrase.note(reason))
                            .binding(kind);
        };
    }
}
