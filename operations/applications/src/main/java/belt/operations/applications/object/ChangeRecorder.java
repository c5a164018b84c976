package belt.operations.applications.object;

import belt.client.ClusterClient;
import belt.client.HistoryEntry;
import belt.client.NetworkSummary;
import belt.core.BeltException;
import belt.model.Edit;
import belt.model.FileReference;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.operations.applications.object.ClusterObjects.NodeSettings;
import belt.operations.applications.stack.merge.Reconciler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Collects what people changed in a cluster, each object as the latest of the changes left it.
public final class ChangeRecorder {

    private ChangeRecorder() {}

    /// @param since the number of the first change that counts
    /// @throws BeltException.NotFound if nothing was changed since that is still there
    public static ClusterObjects record(ClusterClient client, long since) {
        Map<String, String> networkNames =
                client.networks().list().stream()
                        .collect(
                                Collectors.toMap(
                                        NetworkSummary::id, NetworkSummary::name, (a, _) -> a));
        var networks = new LinkedHashMap<String, NetworkSpec>();
        var services = new LinkedHashMap<String, ServiceSpec>();
        var nodes = new LinkedHashMap<String, NodeSettings>();
        Map<String, Map<String, ?>> kinds =
                Map.of("network", networks, "service", services, "node", nodes);
        for (HistoryEntry entry : client.system().history()) {
            Map<String, ?> objects = kinds.get(entry.kind());
            if (entry.number() < since || objects == null) {
                continue;
            }
            objects.remove(entry.name());
            switch (entry.edit()) {
                case Edit.OfNetwork(_, _, var spec) when spec != null ->
                        networks.put(
                                entry.name(),
                                spec.withLabels(Reconciler.withoutMarks(spec.labels())));
                case Edit.OfService(_, _, var spec) when spec != null ->
                        services.put(entry.name(), portable(spec, networkNames));
                case Edit.OfNode(_, _, _, var spec) when spec != null ->
                        nodes.put(
                                entry.name(), new NodeSettings(spec.labels(), spec.availability()));
                default -> {}
            }
        }
        if (networks.isEmpty() && services.isEmpty() && nodes.isEmpty()) {
            throw new BeltException.NotFound(
                            ObjectProblem.NOTHING,
                            "no service, network or node was changed since change " + since)
                    .withRemedy("belt history");
        }
        return new ClusterObjects(networks, services, nodes);
    }

    /// Without ids, which another cluster does not know.
    private static ServiceSpec portable(ServiceSpec spec, Map<String, String> networkNames) {
        return spec.withLabels(Reconciler.withoutMarks(spec.labels()))
                .withNetworkNames(networkNames)
                .changeContainer(container ->
                        container
                                .secrets(withoutIds(spec.container().secrets()))
                                .configs(withoutIds(spec.container().configs())));
    }

    private static List<FileReference> withoutIds(List<FileReference> files) {
        return files.stream().map(file -> file.withId("")).toList();
    }
}
