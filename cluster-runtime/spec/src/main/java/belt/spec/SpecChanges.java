package belt.spec;

import belt.model.ClusterSpec;
import belt.model.Edit;
import belt.model.NetworkSpec;
import belt.model.NodeSpec;
import belt.model.ServiceSpec;
import java.util.List;

/// The difference between two specs, in the terms of a compose file. Values may contain secrets.
public record SpecChanges(List<Setting> removed, List<Setting> added) {
    /// A value, or one element of an unordered collection.
    ///
    /// @param label for example `deploy.resources.limits.memory`
    /// @param words the value; several for a list whose order matters
    public record Setting(String label, List<String> words) {}

    /// Compares normalized specs, and their force-update counters.
    public static SpecChanges between(ServiceSpec before, ServiceSpec after) {
        return of(Settings.ofService(before), Settings.ofService(after));
    }

    public static SpecChanges between(NodeSpec before, NodeSpec after) {
        return of(Settings.ofRecord(before), Settings.ofRecord(after));
    }

    public static SpecChanges between(NetworkSpec before, NetworkSpec after) {
        return of(Settings.ofRecord(before), Settings.ofRecord(after));
    }

    public static SpecChanges between(ClusterSpec before, ClusterSpec after) {
        return of(Settings.ofRecord(before), Settings.ofRecord(after));
    }

    /// The changes of a history entry; none for a creation or a removal.
    public static SpecChanges of(Edit edit) {
        return switch (edit) {
            case Edit.OfService(_, var before, var after) when before != null && after != null ->
                    between(before, after);
            case Edit.OfNode(_, _, var before, var after) when before != null && after != null ->
                    between(before, after);
            case Edit.OfFile(_, _, _, var before, var after) when before != null && after != null ->
                    of(Settings.ofLabels(before.values()), Settings.ofLabels(after.values()));
            case Edit.OfCluster(var before, var after) -> between(before, after);
            default -> new SpecChanges(List.of(), List.of());
        };
    }

    public SpecChanges reversed() {
        return new SpecChanges(added, removed);
    }

    private static SpecChanges of(List<Setting> before, List<Setting> after) {
        return new SpecChanges(
                before.stream().filter(each -> !after.contains(each)).toList(),
                after.stream().filter(each -> !before.contains(each)).toList());
    }

    public boolean isEmpty() {
        return removed.isEmpty() && added.isEmpty();
    }
}
