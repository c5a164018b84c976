package belt.control.preview;

import belt.model.Availability;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.PortConfig;
import belt.model.PortHolder;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.model.placement.Candidate;
import belt.model.preview.Finding;
import belt.model.preview.ServiceChanges;
import belt.model.route.ProxyLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Refuses to publish a port that another program uses on a node. The node would leave the port to that program.
final class PortsInUse {
    /// A port that a service needs.
    ///
    /// @param address empty for all addresses
    /// @param everyNode false if only the nodes of its tasks listen
    private record Need(String address, int port, Protocol protocol, boolean everyNode) {}

    private record Added(ServiceSpec service, Need need) {}

    private final List<Added> added = new ArrayList<>();
    private final List<String> stopped;

    PortsInUse(ServiceChanges changes) {
        stopped = changes.background().stopped();
        Set<Need> held =
                changes.current().values().stream()
                        .flatMap(spec -> needs(spec).stream())
                        .collect(Collectors.toSet());
        for (ServiceSpec spec : changes.stored()) {
            needs(spec).stream()
                    .filter(need -> !held.contains(need))
                    .forEach(need -> added.add(new Added(spec, need)));
        }
    }

    boolean hasNewPorts() {
        return !added.isEmpty();
    }

    /// @param ties by service name, the node to which its data or its group binds it
    Optional<Finding> find(Node node, List<PortHolder> uses, Map<String, NodeId> ties) {
        for (Added each : added) {
            Need need = each.need();
            for (PortHolder use : uses) {
                if (use.blocks(need.address(), need.port(), need.protocol())
                        && !stopped.contains(use.container())
                        && (need.everyNode() || mayRunOn(each.service(), node, ties))) {
                    return Optional.of(refusal(need, node.description().hostname(), use));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean mayRunOn(ServiceSpec spec, Node node, Map<String, NodeId> ties) {
        return node.spec().availability() == Availability.ACTIVE
                && Candidate.of(node).findUnmet(spec).isEmpty()
                && ties.getOrDefault(spec.name(), node.id()).equals(node.id());
    }

    private static Finding refusal(Need need, String node, PortHolder use) {
        return Finding.refusal(
                Finding.Kind.PORT_IN_USE,
                "cannot publish port %s: %s uses it on %s".formatted(use.name(), use.owner(), node),
                need.everyNode()
                        ? "published ports, and ports 80 and 443 of routes, must be free on every node"
                        : "the service may be placed on that node; to exclude it, add the placement constraint node.hostname!="
                                + node,
                "belt ssh " + node + " -- sudo ss -tulnp");
    }

    private static List<Need> needs(ServiceSpec spec) {
        var needs = new ArrayList<Need>();
        for (PortConfig port : spec.ports()) {
            needs.add(
                    new Need(
                            "",
                            port.published(),
                            port.protocol(),
                            port.mode() != PublishMode.HOST));
        }
        spec.privatePorts()
                .forEach(port ->
                        needs.add(
                                new Need(
                                        port.address(), port.published(), port.protocol(), false)));
        if (!spec.routes().isEmpty()) {
            ProxyLabels.PORTS.forEach(port -> needs.add(new Need("", port, Protocol.TCP, true)));
        }
        needs.removeIf(need -> need.port() == 0);
        return needs;
    }
}
