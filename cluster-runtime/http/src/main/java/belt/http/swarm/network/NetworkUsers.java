package belt.http.swarm.network;

import belt.http.dto.NetworkJson;
import belt.http.swarm.node.Lookup;
import belt.model.AttachedContainer;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.Task;
import belt.store.View;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The users of a network, according to the cluster's state.
final class NetworkUsers {
    private NetworkUsers() {}

    /// @param services whether they are included
    static NetworkJson.Users of(View view, Network network, boolean services) {
        Map<String, String> peers = new TreeMap<>();
        Map<Service, List<NetworkJson.TaskUse>> tasks = new LinkedHashMap<>();
        for (Task task : view.tasks()) {
            Optional<String> address = address(task.attachments(), network);
            if (address.isEmpty() || task.state().terminal()) {
                continue;
            }
            String host = peer(view, task.nodeId(), peers);
            view.service(task.serviceId())
                    .ifPresent(service ->
                            tasks.computeIfAbsent(service, _ -> new ArrayList<>())
                                    .add(
                                            new NetworkJson.TaskUse(
                                                    Lookup.name(view, task),
                                                    task.id().value(),
                                                    address.get(),
                                                    host)));
        }
        for (AttachedContainer container : view.attachedContainers()) {
            if (container.attachment().network().equals(network.id())) {
                peer(view, container.node(), peers);
            }
        }
        return new NetworkJson.Users(peers, services ? uses(tasks, network) : Map.of());
    }

    private static Map<String, NetworkJson.ServiceUse> uses(
            Map<Service, List<NetworkJson.TaskUse>> tasks, Network network) {
        Map<String, NetworkJson.ServiceUse> uses = new TreeMap<>();
        tasks.forEach((service, own) ->
                uses.put(
                        service.spec().name(),
                        new NetworkJson.ServiceUse(
                                address(service.virtualAddresses(), network).orElse(""),
                                network.spec().ingress() ? service.ports() : List.of(),
                                own)));
        return uses;
    }

    private static Optional<String> address(List<NetworkAttachment> attachments, Network network) {
        return attachments.stream()
                .filter(each -> each.network().equals(network.id()))
                .flatMap(each -> each.addresses().stream())
                .map(each -> each.substring(0, each.indexOf('/')))
                .findFirst();
    }

    private static String peer(View view, @Nullable NodeId id, Map<String, String> peers) {
        Node node = id == null ? null : view.node(id).orElse(null);
        if (node == null) {
            return "";
        }
        peers.put(node.description().hostname(), node.status().address());
        return node.status().address();
    }
}
