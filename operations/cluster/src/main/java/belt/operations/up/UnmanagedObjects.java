package belt.operations.up;

import belt.core.NaturalOrder;
import belt.core.Words;
import belt.model.Availability;
import belt.model.NodeOperations;
import belt.model.NodeSettings;
import belt.model.group.GroupLabels;
import belt.model.route.ProxyLabels;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Objects in the cluster that the file does not name and `up` did not make: they are shown and left unchanged.
public final class UnmanagedObjects {
    private static final String FOREIGN = "stays: not from this file";

    private UnmanagedObjects() {}

    /// A line each, in the form of a plan's lines.
    public static List<PlannedChange> planned(ClusterFile file, CurrentState currentState) {
        Set<String> named = Set.copyOf(file.names());
        var kept = new ArrayList<PlannedChange>();
        currentState.machines().keySet().stream()
                .filter(name -> !named.contains(name) && !currentState.made().contains(name))
                .sorted(NaturalOrder.INSTANCE)
                .forEach(name -> kept.add(PlannedChange.keep("machine", name, FOREIGN)));
        for (ClusterFile.Machines group : file.machines()) {
            for (String name : group.names()) {
                CurrentState.PresentNode node = currentState.nodes().get(name);
                List<String> words = node == null ? List.of() : words(group, node);
                if (!words.isEmpty()) {
                    kept.add(PlannedChange.keep("node", name, "keeps " + String.join(", ", words)));
                }
            }
        }
        Map<String, ClusterFile.Service> specified =
                file.services().stream()
                        .collect(Collectors.toMap(ClusterFile.Service::name, spec -> spec));
        new TreeMap<>(currentState.services())
                .forEach((name, service) -> {
                    ClusterFile.Service spec = specified.get(name);
                    if (spec == null
                            && !service.ours()
                            && !name.equals(GroupLabels.SERVICE)
                            && !ProxyLabels.isProxy(service.live().labels())) {
                        kept.add(PlannedChange.keep("service", name, FOREIGN));
                    } else if (spec != null) {
                        List<String> words =
                                Reconciler.reconcile(
                                                service.live(), spec.wanted(), spec.ownership())
                                        .foreign();
                        if (!words.isEmpty()) {
                            kept.add(
                                    PlannedChange.keep(
                                            "service", name, "keeps " + String.join(", ", words)));
                        }
                    }
                });
        return kept.stream().map(PlannedChange::aligned).toList();
    }

    private static List<String> words(ClusterFile.Machines group, CurrentState.PresentNode node) {
        var words = new ArrayList<String>();
        AppliedNode applied = AppliedNode.of(node.labels());
        if (node.manager() != group.manager() && !group.roleGiven() && !applied.manager()) {
            words.add("role " + (node.manager() ? "manager" : "worker"));
        }
        if (node.availability() != Availability.ACTIVE
                && group.availability().isEmpty()
                && applied.availability().isEmpty()) {
            words.add("availability " + Words.lower(node.availability()));
        }
        var labels =
                new LinkedHashMap<>(
                        AppliedNode.visible(
                                new NodeSettings(node.labels())
                                        .withOperations(NodeOperations.NONE)
                                        .toMap()));
        labels.keySet().removeAll(group.labels().keySet());
        labels.keySet().removeAll(applied.labels());
        if (!labels.isEmpty()) {
            words.add("labels " + new TreeMap<>(labels));
        }
        return words;
    }
}
