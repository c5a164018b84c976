package belt.operations.up;

import belt.client.PublishedPort;
import belt.core.BeltException;
import belt.core.Constraint;
import belt.model.Availability;
import belt.model.Role;
import belt.model.ServiceSpec;
import belt.model.placement.Candidate;
import belt.model.placement.Constraints;
import belt.model.placement.Demand;
import belt.model.placement.Filter;
import belt.model.placement.HostFacts;
import belt.model.placement.Requirements;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.file.FileProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds requests of a file that can never run, before anything is made.
public final class Feasibility {
    /// What beltd listens on, and the networks between nodes.
    private static final Set<String> NODES_OWN =
            Set.of("2376/tcp", "2377/tcp", "2378/tcp", "7946/tcp", "7946/udp", "4789/udp");

    private Feasibility() {}

    /// @throws BeltException.InvalidInput naming the service and its place in the file
    public static void check(ClusterFile file, CurrentState currentState) {
        ports(file, currentState);
        List<Candidate> nodes = nodes(file, currentState);
        for (ClusterFile.Service service : file.services()) {
            ServiceSpec wanted = service.wanted();
            if (nodes.isEmpty()) {
                throw bad(service, "cannot run, because every node is drained")
                        .withDetail(
                                "add workers, or remove availability: drain from a group of machines");
            }
            Requirements requirements = Requirements.of(wanted);
            List<Candidate> able =
                    nodes.stream()
                            .filter(node -> Filter.ENGINE.passes(requirements, node))
                            .toList();
            if (able.isEmpty()) {
                throw bad(service, "needs a container engine, and no machine has one")
                        .withDetail(
                                "set engine: true on a group of machines, or runtime: exec on the service");
            }
            for (String rule : wanted.constraints()) {
                Constraint constraint = Constraint.parse(rule);
                if (able.stream().noneMatch(node -> Constraints.matches(constraint, node))) {
                    throw bad(service, "no node meets its constraint " + rule)
                            .withDetail(
                                    (file.machines().stream().anyMatch(Feasibility::isDrained)
                                                    ? "the nodes that are not drained: "
                                                    : "the nodes: ")
                                            + describe(able));
                }
            }
            long room = able.stream().filter(node -> Filter.suits(requirements, node)).count();
            boolean host = !Demand.of(service.name(), wanted).hostPorts().isEmpty();
            if (host && !wanted.global() && wanted.replicas() > room) {
                throw bad(
                        service,
                        "publishes a port in host mode, which allows one task per node: "
                                + wanted.replicas()
                                + " replicas do not fit on "
                                + room
                                + (room == 1 ? " node" : " nodes"));
            }
        }
    }

    /// A port of the routing mesh belongs to one service on all nodes; one in host mode to one task of a node.
    private static void ports(ClusterFile file, CurrentState currentState) {
        var taken = new HashMap<String, String>();
        var names = file.services().stream().map(ClusterFile.Service::name).toList();
        currentState
                .services()
                .forEach((name, service) -> {
                    if (!names.contains(name) && !service.ours()) {
                        PublishedPort.in(service.live()).stream()
                                .filter(PublishedPort::everywhere)
                                .forEach(port ->
                                        taken.put(port.key(), name + ", which is in the cluster"));
                    }
                });
        var host = new HashMap<String, String>();
        for (ClusterFile.Service service : file.services()) {
            for (PublishedPort port : PublishedPort.in(service.wanted())) {
                if (port.published() == 0) {
                    continue;
                }
                String key = port.key();
                if (NODES_OWN.contains(key) || key.equals("22/tcp") && !knownByAddress(file)) {
                    throw bad(service, "port " + key + " is reserved by the nodes");
                }
                String who = service.name() + " (" + service.where() + ")";
                String before = taken.get(key);
                if (before == null && !port.host()) {
                    before = host.get(key);
                }
                if (before != null) {
                    throw bad(service, "port " + key + " is already published by " + before);
                }
                (port.host() ? host : taken).put(key, who);
            }
        }
    }

    /// Servers that exist already may have their sshd elsewhere.
    private static boolean knownByAddress(ClusterFile file) {
        return file.machines().stream().anyMatch(group -> group.provider().equals("generic"));
    }

    private static boolean isDrained(ClusterFile.Machines group) {
        return group.availability().equals(Optional.of(Availability.DRAIN));
    }

    /// The nodes that can have tasks once the file is applied.
    static List<Candidate> nodes(ClusterFile file, CurrentState currentState) {
        var nodes = new ArrayList<Candidate>();
        Set<String> named = Set.copyOf(file.names());
        for (ClusterFile.Machines group : file.machines()) {
            if (isDrained(group)) {
                continue;
            }
            for (String name : group.names()) {
                Map<String, String> labels =
                        Optional.ofNullable(currentState.nodes().get(name))
                                .map(CurrentState.PresentNode::labels)
                                .orElse(Map.of());
                nodes.add(
                        candidate(
                                name,
                                group.manager(),
                                group.engine(),
                                AppliedNode.merge(labels, group.labels())));
            }
        }
        currentState
                .nodes()
                .forEach((name, node) -> {
                    if (!named.contains(name) && !currentState.made().contains(name)) {
                        nodes.add(candidate(name, node.manager(), true, node.labels()));
                    }
                });
        return nodes;
    }

    /// A node as far as the file describes it.
    private static Candidate candidate(
            String name, boolean manager, boolean engine, Map<String, String> labels) {
        return new Candidate(
                null,
                name,
                "",
                manager ? Role.MANAGER : Role.WORKER,
                labels,
                true,
                HostFacts.unknown(engine));
    }

    private static String describe(List<Candidate> nodes) {
        int most = 6;
        var some =
                new ArrayList<>(
                        nodes.stream()
                                .limit(most)
                                .map(node -> {
                                    Map<String, String> labels = AppliedNode.visible(node.labels());
                                    return node.hostname()
                                            + (node.role() == Role.MANAGER ? " (manager)" : "")
                                            + (labels.isEmpty() ? "" : " " + labels);
                                })
                                .toList());
        if (nodes.size() > most) {
            some.add("and " + (nodes.size() - most) + " more");
        }
        return String.join(", ", some);
    }

    private static BeltException bad(ClusterFile.Service service, String what) {
        return new BeltException.InvalidInput(
                FileProblem.CANNOT_RUN,
                service.where() + ": service " + service.name() + ": " + what);
    }
}
