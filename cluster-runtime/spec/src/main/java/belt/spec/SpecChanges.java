package belt.spec;

import belt.model.ClusterSpec;
import belt.model.Edit;
import belt.model.NetworkSpec;
import belt.model.NodeSpec;
import belt.model.ServiceSpec;
import java.util.List;

/// The difference between two specs, in the terms of a compose file. Values may contain secrets.
///
/// @param opensPort whether a private port becomes public
/// @param closesPort whether a public port becomes private
public record SpecChanges(
        List<Setting> removed, List<Setting> added, boolean opensPort, boolean closesPort) {
    /// A value, or one element of an unordered collection.
    ///
    /// @param label for example `deploy.resources.limits.memory`
    /// @param words the value; several for a list whose order matters
    public record Setting(String label, List<String> words) {}

    /// Compares normalized specs, and their force-update counters.
    public static SpecChanges between(ServiceSpec before, ServiceSpec after) {
        // A change of dialect is listed only if the task options do not already show it.
        ServiceSpec compared =
                before.container().taskOptions().equals(after.container().taskOptions())
                        ? before
                        : before.withDialect(after.dialect());
        // Listing the settings uses reflection, which is slow in a new JVM.
        SpecChanges changes =
                Settings.normalize(before).equals(Settings.normalize(after))
                        ? of(List.of(), List.of())
                        : of(Settings.ofService(compared), Settings.ofService(after));
        return new SpecChanges(
                changes.removed, changes.added, widens(before, after), widens(after, before));
    }

    private static boolean widens(ServiceSpec from, ServiceSpec to) {
        return to.ports().stream()
                .filter(port -> !from.ports().contains(port))
                .anyMatch(port ->
                        from.privatePorts().stream().anyMatch(each -> each.isWidenedBy(port)));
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
            default -> of(List.of(), List.of());
        };
    }

    public SpecChanges reversed() {
        return new SpecChanges(added, removed, closesPort, opensPort);
    }

    private static SpecChanges of(List<Setting> before, List<Setting> after) {
        return new SpecChanges(
                before.stream().filter(each -> !after.contains(each)).toList(),
                after.stream().filter(each -> !before.contains(each)).toList(),
                false,
                false);
    }

    public boolean isEmpty() {
        return removed.isEmpty() && added.isEmpty();
    }
}
