package belt.operations.up;

import belt.core.spot.SpotLabels;
import belt.model.Availability;
import belt.model.NodeOperations;
import belt.model.NodeSettings;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.up.clusterfile.ClusterFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Compares the `availability` of a file's machines with that of their nodes.
final class AvailabilityPlanner {
    private record Change(Availability availability, boolean declared) {}

    private AvailabilityPlanner() {}

    /// The availability that the file sets, by machine name.
    static Map<String, Availability> declared(ClusterFile file) {
        var declared = new HashMap<String, Availability>();
        for (ClusterFile.Machines group : file.machines()) {
            group.availability()
                    .ifPresent(value -> group.names().forEach(name -> declared.put(name, value)));
        }
        return declared;
    }

    /// Whether belt has drained the node for a spot interruption, its replacement or its removal. The file applies again when that is over.
    static boolean isDrainedByBelt(NodeSettings settings, Availability availability) {
        NodeOperations operations = settings.operations();
        return availability != Availability.ACTIVE
                && (settings.toMap().containsKey(SpotLabels.DRAIN_REASON)
                        || operations.successor() != null
                        || operations.retirement() != null);
    }

    /// Nodes are activated before others are drained, so that evicted tasks have a place to go.
    ///
    /// @param selected the names of the machines to compare
    /// @param nodes the existing nodes; any other machine joins as an active node
    static List<UpStep> plan(
            ClusterFile file,
            Predicate<String> selected,
            Map<String, CurrentState.PresentNode> nodes) {
        var changes =
                new TreeMap<Change, List<String>>(
                        Comparator.comparing(Change::availability).thenComparing(Change::declared));
        for (ClusterFile.Machines group : file.machines()) {
            for (String name : group.names().stream().filter(selected).toList()) {
                CurrentState.PresentNode node = nodes.get(name);
                if (node != null
                        && (node.inDrain()
                                || isDrainedByBelt(node.settings(), node.availability()))) {
                    continue;
                }
                Availability actual = node == null ? Availability.ACTIVE : node.availability();
                AppliedNode applied = AppliedNode.of(node == null ? Map.of() : node.labels());
                // Removing the key reverts only the file's own value, not one that an operator set
                // later.
                Availability wanted =
                        group.availability()
                                .orElse(applied.hasSet(actual) ? Availability.ACTIVE : actual);
                if (wanted != actual
                        || applied.departing()
                        || !applied.availability().equals(group.availability())) {
                    changes.computeIfAbsent(
                                    new Change(wanted, group.availability().isPresent()),
                                    _ -> new ArrayList<>())
                            .add(name);
                }
            }
        }
        var steps = new ArrayList<UpStep>();
        changes.forEach((change, names) ->
                steps.add(
                        new UpStep.SetAvailability(
                                List.copyOf(names), change.availability(), change.declared())));
        return steps;
    }
}
