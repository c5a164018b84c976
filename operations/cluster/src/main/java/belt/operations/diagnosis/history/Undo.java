package belt.operations.diagnosis.history;

import belt.client.ClusterClient;
import belt.client.HistoryEntry;
import belt.client.SharedFile;
import belt.core.BeltException;
import belt.model.ClusterSpec;
import belt.model.Edit;
import belt.model.NetworkSpec;
import belt.model.NodeSpec;
import belt.operations.access.api.SpecDiff;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.Optional;

/// What takes a change back. Refused if the object was changed since, or if the cluster does not keep what is needed.
///
/// @param entry the change
public record Undo(HistoryEntry entry) {
    /// A change of the history.
    ///
    /// @param number 0 for the latest that changed something
    /// @throws BeltException.NotFound if it is not kept
    public static Undo of(List<HistoryEntry> history, long number) {
        return new Undo(
                history.reversed().stream()
                        .filter(each ->
                                number == 0
                                        ? !each.isUnchanged()
                                                && !each.isFailure()
                                                && each.accessEvent().isEmpty()
                                        : each.number() == number)
                        .findFirst()
                        .orElseThrow(() ->
                                new BeltException.NotFound(
                                                HistoryProblem.UNKNOWN,
                                                number == 0
                                                        ? "no changes have been recorded yet"
                                                        : "change "
                                                                + number
                                                                + " is not in the history")
                                        .withRemedy("belt history")));
    }

    private String what() {
        return entry.kind() + " " + entry.name();
    }

    /// The plan, a line for the object and one for each difference.
    ///
    /// @throws BeltException.Conflict if the object was changed since
    /// @throws BeltException.Refused if it cannot be undone
    public PlannedChange plan(ClusterClient client) {
        requireKept();
        if (!isCurrent(client)) {
            throw new BeltException.Conflict(
                            HistoryProblem.CHANGED_SINCE,
                            what() + " was changed since change " + entry.number())
                    .withDetail("undo the later change first")
                    .withRemedy("belt history");
        }

        if (entry.isCreation()) {
            return PlannedChange.remove(entry.kind(), entry.name(), "");
        }
        return entry.isRemoval()
                ? PlannedChange.create(entry.kind(), entry.name(), "")
                : PlannedChange.update(entry.kind(), entry.name(), "")
                        .with(SpecDiff.reversedLines(entry.edit()));
    }

    private void requireKept() {
        String why =
                switch (entry.edit()) {
                    case Edit.OfLarge _ when entry.accessEvent().isPresent() ->
                            "it records access to the cluster";
                    case Edit.OfLarge _ when entry.isFailure() -> "it only records a failure";
                    case Edit.OfLarge _ when entry.kind().equals(Edit.SETTINGS) ->
                            "the earlier values are not kept; edit the cluster file";
                    case Edit.OfLarge _ when entry.isMaintenance() ->
                            "only belt stack maintenance switches maintenance on or off";
                    case Edit.OfLarge _ when entry.kind().equals(Edit.STORED_SECRET) ->
                            "the earlier value is not kept; set it with belt secret set";
                    case Edit.OfLarge _ when entry.kind().equals("volume") ->
                            "it replaced the volume's data; see belt volume ls --retained";
                    case Edit.OfLarge _ -> "its specs were too large to be kept";
                    case Edit.OfNode _ when entry.isRemoval() -> "a removed node has to join again";
                    case Edit.OfFile _ when entry.isRemoval() ->
                            "the content of a removed " + entry.kind() + " is not kept";
                    default -> "";
                };
        if (!why.isEmpty()) {
            throw new BeltException.Refused(
                            HistoryProblem.IRREVERSIBLE,
                            "change "
                                    + entry.number()
                                    + " of "
                                    + what()
                                    + " cannot be undone: "
                                    + why)
                    .withRemedy("belt history");
        }
    }

    /// Whether the object is still as the change left it.
    private boolean isCurrent(ClusterClient client) {
        return switch (entry.edit()) {
            case Edit.OfService _ ->
                    client.services()
                            .find(entry.name())
                            .map(entry::isCurrent)
                            .orElse(entry.isRemoval());
            case Edit.OfNode node -> isCurrent(node, client.nodes().require(entry.id()).spec());
            case Edit.OfCluster cluster -> isCurrent(cluster, client.cluster().inspect().spec());
            case Edit.OfNetwork _ ->
                    entry.isRemoval()
                            || client.networks().list().stream()
                                    .anyMatch(each -> each.id().equals(entry.id()));
            case Edit.OfFile file -> findUnchanged(client, file).isPresent();
            case Edit.OfLarge _ -> false;
        };
    }

    private static boolean isCurrent(Edit.OfNode edit, NodeSpec now) {
        NodeSpec after = edit.after();
        return after != null
                && now.equals(after.withLabels(SpecMarks.addTo(after.labels(), now.labels())));
    }

    private static boolean isCurrent(Edit.OfCluster edit, ClusterSpec now) {
        ClusterSpec after = edit.after();
        return now.equals(after.withLabels(SpecMarks.addTo(after.labels(), now.labels())));
    }

    private static Optional<SharedFile> findUnchanged(ClusterClient client, Edit.OfFile edit) {
        return client.files().list(SharedFile.Kind.of(edit.kind())).stream()
                .filter(each ->
                        each.id().equals(edit.id())
                                && new Edit.Labels(each.labels()).equals(edit.after()))
                .findFirst();
    }

    /// Takes the change back.
    public void run(ClusterClient client) {
        switch (entry.edit()) {
            case Edit.OfService _ -> {
                if (!client.services().revert(entry)) {
                    throw changedConcurrently();
                }
            }
            case Edit.OfNode node -> client.nodes().change(entry.id(), now -> restored(node, now));
            case Edit.OfCluster cluster -> client.cluster().change(now -> restored(cluster, now));
            case Edit.OfNetwork network -> {
                NetworkSpec before = network.before();
                if (before == null) {
                    client.networks().remove(entry.id());
                } else {
                    client.networks().create(before);
                }
            }
            case Edit.OfFile file -> {
                SharedFile now = findUnchanged(client, file).orElseThrow(this::changedConcurrently);
                Edit.Labels before = file.before();
                if (before == null) {
                    client.files().remove(now.kind(), now.id());
                } else {
                    client.files().change(now, spec -> spec.withLabels(before.values()));
                }
            }
            case Edit.OfLarge _ -> requireKept();
        }
    }

    private NodeSpec restored(Edit.OfNode edit, NodeSpec now) {
        NodeSpec before = edit.before();
        if (before == null || !isCurrent(edit, now)) {
            throw changedConcurrently();
        }
        return before.withLabels(SpecMarks.addTo(before.labels(), now.labels()));
    }

    private ClusterSpec restored(Edit.OfCluster edit, ClusterSpec now) {
        if (!isCurrent(edit, now)) {
            throw changedConcurrently();
        }
        return edit.before().withLabels(SpecMarks.addTo(edit.before().labels(), now.labels()));
    }

    private BeltException changedConcurrently() {
        return new BeltException.Conflict(
                HistoryProblem.CHANGED_SINCE, what() + " is being changed by someone else");
    }
}
