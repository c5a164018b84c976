package belt.operations.applications.deploy;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.NodeVolumes;
import belt.model.PortConfig;
import belt.model.PortHolder;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.model.VolumeWriters;
import belt.model.route.ProxyLabels;
import belt.operations.access.api.VolumeSurvey;
import belt.operations.applications.stack.PossibleNodes;
import belt.operations.applications.stack.StackPlan;
import belt.operations.applications.stack.StackProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/// Refuses to publish a port that another program uses on a node. The node would leave the port to that program.
public final class PortsInUse {
    /// A port that a service needs.
    ///
    /// @param address empty for all addresses
    /// @param everyNode false if only the nodes of its tasks listen
    private record Need(String address, int port, Protocol protocol, boolean everyNode) {}

    private PortsInUse() {}

    public static void check(ClusterClient manager, StackPlan plan) {
        check(
                manager,
                plan.services().toList(),
                plan.steps().stream().flatMap(step -> step.stoppedContainers().stream()).toList());
    }

    /// Asks the nodes if a spec has a new port. A node that does not answer, or a role that may not ask, stops nothing.
    ///
    /// @param stopped the names of the containers that the deployment stops first
    public static void check(
            ClusterClient manager, List<ServiceSpec> proposed, Collection<String> stopped) {
        if (held(proposed).isEmpty()) {
            return;
        }
        List<ServiceSpec> current =
                manager.services().list().stream().map(ServiceSummary::spec).toList();
        if (held(current).containsAll(held(proposed))) {
            return;
        }
        List<NodeSummary> nodes =
                manager.nodes().list().stream().filter(NodeSummary::ready).toList();
        Map<String, NodeVolumes> answers;
        try {
            answers =
                    VolumeSurvey.bestEffort(manager, nodes.stream().map(NodeSummary::id).toList());
        } catch (BeltException.MissingCredentials _) {
            return;
        }
        require(
                current,
                proposed,
                nodes,
                answers,
                stopped,
                new PossibleNodes(manager, proposed)::include);
    }

    /// @param answers by node id
    /// @throws BeltException.Refused if a new port is in use
    private static void require(
            List<ServiceSpec> current,
            List<ServiceSpec> proposed,
            List<NodeSummary> nodes,
            Map<String, NodeVolumes> answers,
            Collection<String> stopped,
            BiPredicate<ServiceSpec, NodeSummary> mayRunOn) {
        Set<Need> held = held(current);
        for (NodeSummary node : nodes) {
            List<PortHolder> uses =
                    Objects.requireNonNullElse(
                                    answers.getOrDefault(node.id(), NodeVolumes.NONE).writers(),
                                    VolumeWriters.NONE)
                            .ports();
            for (ServiceSpec spec : proposed) {
                for (Need need : needs(spec)) {
                    for (PortHolder use : uses) {
                        if (use.blocks(need.address(), need.port(), need.protocol())
                                && !held.contains(need)
                                && !stopped.contains(use.container())
                                && (need.everyNode() || mayRunOn.test(spec, node))) {
                            throw refusal(need, node.hostname(), use);
                        }
                    }
                }
            }
        }
    }

    private static BeltException refusal(Need need, String node, PortHolder use) {
        return new BeltException.Refused(
                        StackProblem.PORT_IN_USE,
                        "cannot publish port %s: %s uses it on %s"
                                .formatted(use.name(), use.owner(), node))
                .withDetail(
                        need.everyNode()
                                ? "published ports, and ports 80 and 443 of routes, must be free on every node"
                                : "the service may be placed on that node; to exclude it, add the placement constraint node.hostname!="
                                        + node)
                .withRemedy("belt ssh " + node + " -- sudo ss -tulnp");
    }

    private static Set<Need> held(List<ServiceSpec> specs) {
        return specs.stream().flatMap(spec -> needs(spec).stream()).collect(Collectors.toSet());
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
