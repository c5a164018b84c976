package belt.operations.service;

import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import java.util.List;
import java.util.Locale;

/// A replicated service whose tasks cannot leave a node, since a constraint names that node.
///
/// @param name the service's
/// @param constraint as it is written there
public record PinnedService(String name, String constraint) {
    /// Those of the services that are pinned to a node and are to have tasks.
    public static List<PinnedService> on(NodeSummary node, List<ServiceSummary> services) {
        return services.stream()
                .filter(service -> service.mode().equals("replicated") && service.desired() > 0)
                .flatMap(service ->
                        service.spec().texts("TaskTemplate", "Placement", "Constraints").stream()
                                .filter(rule -> names(rule, node))
                                .limit(1)
                                .map(rule -> new PinnedService(service.name(), rule)))
                .toList();
    }

    private static boolean names(String rule, NodeSummary node) {
        String plain = rule.replace(" ", "").toLowerCase(Locale.ROOT);
        return plain.equals("node.id==" + node.id())
                || plain.equals("node.hostname==" + node.hostname().toLowerCase(Locale.ROOT));
    }

    /// The fact, for a message.
    public String describe() {
        return "service " + name + " can run on no other node (" + constraint + ")";
    }
}
