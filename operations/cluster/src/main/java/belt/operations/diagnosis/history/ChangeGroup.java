package belt.operations.diagnosis.history;

import belt.client.HistoryEntry;
import belt.model.Deployment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;

/// The changes of one deployment or rollback, or a single other change.
///
/// @param changes the oldest first; never empty
public record ChangeGroup(List<HistoryEntry> changes) {
    /// Clients choose the id of a deployment, so the changes of different authors are never grouped.
    private record Key(String author, Deployment deployment) {}

    /// Ordered by their last changes.
    public static List<ChangeGroup> of(List<HistoryEntry> history) {
        var groups = new ArrayList<ChangeGroup>();
        var deployments = new HashMap<Key, List<HistoryEntry>>();
        for (HistoryEntry entry : history) {
            entry.deployment()
                    .ifPresentOrElse(
                            deployment ->
                                    deployments
                                            .computeIfAbsent(
                                                    new Key(entry.author(), deployment),
                                                    _ -> new ArrayList<>())
                                            .add(entry),
                            () -> groups.add(new ChangeGroup(List.of(entry))));
        }
        deployments.values().forEach(changes -> groups.add(new ChangeGroup(changes)));
        groups.sort(Comparator.comparingLong(group -> group.last().number()));
        return groups;
    }

    /// A killed deployment is marked by the one that takes over, which may have another author.
    public boolean hasFailed(List<HistoryEntry> history) {
        return history.stream()
                .anyMatch(
                        each -> each.isFailure() && each.deployment().equals(last().deployment()));
    }

    /// The change whose number, time and author stand for the group.
    public HistoryEntry last() {
        return changes.getLast();
    }
}
