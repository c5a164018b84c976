package belt.control.dispatcher;

import belt.api.NetworkMessage;
import belt.model.Node;
import belt.model.PortConfig;
import belt.model.PublishMode;
import belt.model.Service;
import belt.model.Task;
import belt.store.Store;
import belt.store.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// For nodes that do not support the cluster's networks: sends their forwarders the published ports and the addresses
/// of the tasks behind them. All of them receive the whole table when it changes, at most once per turn.
final class IngressTables {
    private final Store store;
    private final Set<Session> sessions = new LinkedHashSet<>();
    private NetworkMessage.IngressTable last = new NetworkMessage.IngressTable(List.of());
    private boolean dirty = true;

    IngressTables(Store store) {
        this.store = store;
    }

    void serviceChanged() {
        dirty = true;
    }

    void taskChanged(@Nullable Task before, @Nullable Task after) {
        dirty |= isPublished(before) || isPublished(after);
    }

    private static boolean isPublished(@Nullable Task task) {
        return task != null && (!task.status().ports().isEmpty() || !task.attachments().isEmpty());
    }

    void greet(Session session) {
        if (sessions.isEmpty()) {
            last = store.read(IngressTables::table);
        }
        sessions.add(session);
        session.link.send(last);
    }

    void disconnected(Session session) {
        sessions.remove(session);
    }

    void publish() {
        if (!dirty || sessions.isEmpty()) {
            return;
        }
        dirty = false;
        NetworkMessage.IngressTable table = store.read(IngressTables::table);
        if (!table.equals(last)) {
            last = table;
            sessions.forEach(session -> session.link.send(table));
        }
    }

    static NetworkMessage.IngressTable table(View view) {
        var ports = new ArrayList<NetworkMessage.IngressPort>();
        for (Service service : view.services()) {
            for (PortConfig port : service.ports()) {
                if (port.mode() == PublishMode.INGRESS && port.published() != 0) {
                    ports.add(
                            new NetworkMessage.IngressPort(
                                    port.published(),
                                    port.protocol(),
                                    service.id(),
                                    backends(service, port, view)));
                }
            }
        }
        ports.sort(
                Comparator.comparingInt(NetworkMessage.IngressPort::published)
                        .thenComparing(p -> p.protocol()));
        return new NetworkMessage.IngressTable(ports);
    }

    private static List<NetworkMessage.Backend> backends(
            Service service, PortConfig port, View view) {
        var backends = new ArrayList<NetworkMessage.Backend>();
        for (Task task : view.tasksOf(service.id())) {
            Node node = task.nodeId() == null ? null : view.node(task.nodeId()).orElse(null);
            if (node == null || !EndpointFacts.serves(task, node)) {
                continue;
            }
            // tasks on the ingress network are reached through the published port itself
            Optional<PortConfig> open =
                    EndpointFacts.isOnIngress(task, view)
                            ? Optional.of(port)
                            : EndpointFacts.openPort(task, port);
            open.ifPresent(each ->
                    backends.add(
                            new NetworkMessage.Backend(
                                    task.id(),
                                    node.id(),
                                    node.status().address(),
                                    each.published())));
        }
        backends.sort(Comparator.comparing(NetworkMessage.Backend::taskId));
        return backends;
    }
}
