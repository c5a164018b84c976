package belt.agent.network;

import belt.api.NetworkMessage.MeshPort;
import belt.model.NetworkAttachment;
import belt.model.PortConfig;
import belt.model.TaskId;
import belt.overlay.table.NetworkTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The ports that a task publishes on its own node only.
///
/// @param published the task's ports with their numbers on the node
/// @param added the ports that the table does not have yet
record HostModePorts(List<PortConfig> published, List<MeshPort> added) {
    /// Keeps the ports that the task already has. A task that is not on the ingress network gets none.
    static HostModePorts choose(
            NetworkTable table,
            TaskId task,
            List<PortConfig> wanted,
            List<NetworkAttachment> attachments) {
        String ingress = table.ingress().map(each -> each.network().id()).orElse("");
        Optional<String> address =
                attachments.stream()
                        .filter(each -> each.network().equals(ingress))
                        .flatMap(each -> each.addresses().stream())
                        .map(each -> each.replaceFirst("/.*", ""))
                        .findFirst();
        if (address.isEmpty()) {
            return new HostModePorts(List.of(), List.of());
        }
        List<MeshPort> present = existing(table, task);
        var added = new ArrayList<MeshPort>();
        var published = new ArrayList<PortConfig>();
        for (PortConfig port : wanted) {
            int open =
                    present.stream()
                            .filter(each -> matches(each, port))
                            .findFirst()
                            .map(MeshPort::published)
                            .orElseGet(() -> add(task, port, address.get(), added));
            published.add(port.withPublished(open));
        }
        return new HostModePorts(published, added);
    }

    static List<MeshPort> existing(NetworkTable table, TaskId task) {
        return PublishedPorts.locals(table).stream()
                .filter(each -> each.service().value().equals(task.value()))
                .toList();
    }

    private static boolean matches(MeshPort open, PortConfig wanted) {
        return open.target() == wanted.target()
                && open.protocol() == wanted.protocol()
                && (wanted.published() == 0 || wanted.published() == open.published());
    }

    private static int add(TaskId task, PortConfig port, String address, List<MeshPort> added) {
        int open = PublishedPorts.free(port.published(), port.protocol());
        added.add(PublishedPorts.local(task, open, port.protocol(), port.target(), address));
        return open;
    }
}
