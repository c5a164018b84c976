package belt.operations.applications.object;

import belt.client.ClusterClient;
import belt.client.HistoryEntry;
import belt.client.JsonObject;
import belt.client.NetworkSummary;
import belt.client.ServiceField;
import belt.core.BeltException;
import belt.operations.applications.stack.Reconciler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Collects what people changed in a cluster, each object as the latest of the changes left it.
public final class ChangeRecorder {
    private static final String[] CONTAINER = ServiceField.container();

    private ChangeRecorder() {}

    /// @param since the number of the first change that counts
    /// @throws BeltException.NotFound if nothing was changed since that is still there
    public static ClusterObjects record(ClusterClient client, long since) {
        Map<String, String> networkNames =
                client.networks().list().stream()
                        .collect(
                                Collectors.toMap(
                                        NetworkSummary::id, NetworkSummary::name, (a, _) -> a));
        var networks = new LinkedHashMap<String, JsonObject>();
        var services = new LinkedHashMap<String, JsonObject>();
        var nodes = new LinkedHashMap<String, JsonObject>();
        Map<String, Map<String, JsonObject>> kinds =
                Map.of("network", networks, "service", services, "node", nodes);
        for (HistoryEntry entry : client.system().history()) {
            Map<String, JsonObject> objects = kinds.get(entry.kind());
            if (entry.number() < since || objects == null) {
                continue;
            }
            objects.remove(entry.name());
            JsonObject after = entry.after();
            if (after != null) {
                objects.put(entry.name(), portable(entry.kind(), after, networkNames));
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
    private static JsonObject portable(
            String kind, JsonObject spec, Map<String, String> networkNames) {
        JsonObject portable = JsonObject.of(spec.members());
        if (kind.equals("node")) {
            return JsonObject.empty()
                    .put(spec.textMap("Labels"), "Labels")
                    .put(spec.text("Availability"), "Availability");
        }
        // those with which belt up knows what it made
        Map<String, String> labels = new LinkedHashMap<>(spec.textMap("Labels"));
        labels.keySet().removeIf(each -> each.startsWith(Reconciler.MARKS));
        portable.put(labels, "Labels");
        if (kind.equals("service")) {
            List<JsonObject> networks = portable.objects(ServiceField.NETWORKS.path());
            networks.forEach(network ->
                    network.put(
                            networkNames.getOrDefault(
                                    network.text("Target"), network.text("Target")),
                            "Target"));
            if (!networks.isEmpty()) {
                portable.put(networks, ServiceField.NETWORKS.path());
            }
            for (String member : List.of("Secret", "Config")) {
                List<JsonObject> files = portable.objects(CONTAINER[0], CONTAINER[1], member + "s");
                files.forEach(file -> file.remove(member + "ID"));
                if (!files.isEmpty()) {
                    portable.put(files, CONTAINER[0], CONTAINER[1], member + "s");
                }
            }
        }
        return portable;
    }
}
