package belt.operations.diagnosis.doctor;

import belt.client.NetworkFacts.Difference;
import belt.client.ServiceForwarding;
import belt.client.ServiceForwarding.Endpoint;
import belt.client.ServiceForwarding.OnNetwork;
import belt.client.ServiceForwarding.Port;
import belt.client.ServiceForwarding.Virtual;
import belt.core.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The way of a packet to a service's tasks, from what nodes said. Pure functions.
///
/// @param question what is asked
/// @param running how many tasks the service has
/// @param tasks the tasks to follow, by id
/// @param nodes what each node said about the service, by name; those that were silent are missing
/// @param diagnosis of these nodes and the paths between them
record PacketWay(
        Question question,
        long running,
        Map<String, Place> tasks,
        Map<String, ServiceForwarding> nodes,
        Diagnosis diagnosis) {
    private static final int WIREGUARD_PORT = 51_820;

    /// @param service the service's name
    /// @param port published by it, `8080/tcp`; empty for a packet from a container
    /// @param from the node where the packet starts
    /// @param networks ids of the networks that the container is on; empty = any of the service's
    record Question(String service, String port, String from, List<String> networks) {
        Question {
            networks = List.copyOf(networks);
        }

        /// The network on which the packet leaves its first node.
        Optional<OnNetwork> network(ServiceForwarding here) {
            return here.networks().stream()
                    .filter(each -> each.ingress() == !port.isEmpty())
                    .filter(each -> networks.isEmpty() || networks.contains(each.id()))
                    .findFirst();
        }

        /// The ids of the tasks to which that node sends it.
        List<String> targets(ServiceForwarding here) {
            return network(here).stream().flatMap(PacketWay::serving).map(Endpoint::task).toList();
        }
    }

    /// @param task its name: `web.1`
    /// @param node the name of its node
    record Place(String task, String node) {}

    PacketWay {
        tasks = Map.copyOf(tasks);
        nodes = Map.copyOf(nodes);
    }

    List<Hop> hops() {
        String from = question.from();
        ServiceForwarding here = nodes.get(from);
        if (here == null) {
            return List.of(new Hop(from, "was not examined", about(Cause.NODE_SILENT, from)));
        }
        List<Hop> hops = question.port().isEmpty() ? fromContainer(here) : fromClient(here);
        return hops.stream().anyMatch(Hop::broken)
                ? hops
                : Stream.concat(deadPort(here).stream(), hops.stream()).toList();
    }

    /// Real connections may fail although every step is as it should be.
    private Optional<Hop> deadPort(ServiceForwarding here) {
        List<String> targets =
                question.port().isEmpty()
                        ? question.network(here).stream()
                                .flatMap(each -> each.virtuals().stream())
                                .map(ServiceForwarding.Virtual::address)
                                .toList()
                        : List.of(question.port());
        return diagnosis.deadPorts().stream()
                .filter(each ->
                        each.node().equals(question.from()) && targets.contains(each.port()))
                .findFirst()
                .flatMap(dead ->
                        diagnosis.findings().stream()
                                .filter(each -> each.cause() == dead.cause())
                                .findFirst()
                                .map(finding ->
                                        new Hop("client → " + dead.node(), dead.seen(), finding)));
    }

    // ---- from outside ----

    private List<Hop> fromClient(ServiceForwarding here) {
        String from = question.from();
        Optional<Port> found =
                here.ports().stream()
                        .filter(each -> each.key().equals(question.port()))
                        .findFirst();
        if (found.isEmpty()) {
            String what = "does not forward " + question.port();
            return List.of(
                    new Hop(from, what, finding(Cause.PORT_ELSEWHERE, from, from + " " + what)));
        }
        Port port = found.get();
        var hops = new ArrayList<Hop>();
        hops.add(
                Hop.of(
                        from,
                        question.port()
                                + " forwards to port "
                                + port.target()
                                + " of "
                                + question.service(),
                        rules(port)));
        if (port.targets().isEmpty() && here.unsubscribed().contains("ingress")) {
            hops.add(unsubscribed());
            return hops;
        }
        Optional<OnNetwork> ingress = question.network(here);
        ingress.ifPresent(network -> hops.add(network(network)));
        hops.add(balanced(port.targets(), ingress.filter(OnNetwork::partial).isPresent()));
        ingress.ifPresent(network -> hops.addAll(toTasks(network)));
        List<String> known =
                ingress.stream()
                        .flatMap(each -> each.endpoints().stream())
                        .map(each -> each.address() + ":" + port.target())
                        .toList();
        port.targets().stream()
                .filter(each -> !known.contains(each))
                .limit(tasks.size())
                .forEach(each ->
                        hops.add(new Hop(from + " → " + each, "a task on the host network", null)));
        return hops;
    }

    private Optional<Finding> rules(Port port) {
        String from = question.from();
        return switch (port.state()) {
            case ServiceForwarding.PRESENT -> Optional.empty();
            case "taken" ->
                    Optional.of(
                            finding(
                                    Cause.PORT_TAKEN,
                                    from,
                                    "another program on " + from + " is using " + port.key()));
            default ->
                    Optional.of(
                            finding(
                                    Cause.RULE_CHANGED,
                                    from,
                                    "the rules of "
                                            + port.key()
                                            + " on "
                                            + from
                                            + " are "
                                            + port.state()));
        };
    }

    // ---- from a container ----

    private List<Hop> fromContainer(ServiceForwarding here) {
        String from = question.from();
        Optional<OnNetwork> shared = question.network(here);
        if (shared.isEmpty() && here.unsubscribed().stream().anyMatch(this::isSharedNetwork)) {
            return List.of(unsubscribed());
        }
        if (shared.isEmpty()) {
            String what =
                    question.networks().isEmpty()
                            ? "no container on "
                                    + from
                                    + " shares a network with "
                                    + question.service()
                            : "the client on "
                                    + from
                                    + " is on none of the networks of "
                                    + question.service();
            return List.of(new Hop(from, what, finding(Cause.NO_SHARED_NETWORK, from, what)));
        }
        OnNetwork network = shared.get();
        var hops = new ArrayList<Hop>();
        hops.add(network(network));
        if (network.virtuals().isEmpty()) {
            hops.add(balanced(serving(network).map(Endpoint::address).toList(), network.partial()));
        } else {
            Virtual virtual = network.virtuals().getFirst();
            Optional<Finding> problem =
                    virtual.state().equals(ServiceForwarding.PRESENT)
                            ? Optional.empty()
                            : Optional.of(
                                    finding(
                                            Cause.RULE_CHANGED,
                                            from,
                                            "the rules of "
                                                    + virtual.address()
                                                    + " on "
                                                    + from
                                                    + " are "
                                                    + virtual.state()));
            hops.add(
                    Hop.of(
                            from,
                            question.service() + " is " + virtual.address() + ", a virtual address",
                            problem));
            hops.add(balanced(virtual.targets(), network.partial()));
        }
        hops.addAll(toTasks(network));
        return hops;
    }

    private boolean isSharedNetwork(String id) {
        return (question.networks().isEmpty() || question.networks().contains(id))
                && nodes.values().stream()
                        .flatMap(node -> node.networks().stream())
                        .anyMatch(each -> each.id().equals(id));
    }

    // ---- both ----

    private Hop unsubscribed() {
        return new Hop(
                question.from(),
                "subscribes to "
                        + question.service()
                        + " on the first connection, so the rest of the path was not checked",
                null);
    }

    private Hop network(OnNetwork network) {
        String from = question.from();
        return Hop.of(
                from,
                "network " + network.name() + ", VXLAN " + network.vni(),
                fault(from, network));
    }

    private Optional<Finding> fault(String node, OnNetwork network) {
        return network.faults().stream()
                .findFirst()
                .map(each -> finding(NodeCauses.cause(each), node, text(node, each)));
    }

    private static String text(String node, Difference fault) {
        return node + ", " + fault.where() + ": " + fault.what();
    }

    private Hop balanced(List<String> targets, boolean partial) {
        String from = question.from();
        if (targets.isEmpty()) {
            String what = "no task of " + question.service() + " accepts connections";
            return new Hop(from, what, finding(Cause.NO_TASK, from, what));
        }
        String some = String.join(", ", targets.stream().limit(3).toList());
        String count =
                partial && targets.size() < running
                        ? "%d of %d tasks, this node's subset (label belt.subset)"
                                .formatted(targets.size(), running)
                        : Words.count(targets.size(), "task");
        return new Hop(
                from,
                "distributed over " + count + ": " + some + (targets.size() > 3 ? ", …" : ""),
                null);
    }

    private static Stream<Endpoint> serving(OnNetwork network) {
        return network.endpoints().stream().filter(Endpoint::serving);
    }

    /// The way to each task: first to those on the same node, then node by node.
    private List<Hop> toTasks(OnNetwork network) {
        var byNode = new LinkedHashMap<String, List<Endpoint>>();
        Stream.concat(
                        serving(network).filter(Endpoint::here),
                        serving(network).filter(each -> !each.here()))
                .forEach(each -> {
                    Place place = tasks.get(each.task());
                    if (place != null) {
                        byNode.computeIfAbsent(place.node(), _ -> new ArrayList<>()).add(each);
                    }
                });
        var hops = new ArrayList<Hop>();
        byNode.forEach((node, endpoints) -> {
            if (!endpoints.getFirst().here()) {
                hops.add(tunnel(network, node, endpoints));
            }
            endpoints.forEach(each -> hops.add(task(network, node, each)));
        });
        return hops;
    }

    private Hop tunnel(OnNetwork network, String node, List<Endpoint> endpoints) {
        String from = question.from();
        String address = endpoints.getFirst().node();
        Optional<Finding> entries =
                endpoints.stream()
                        .filter(each -> !each.state().equals(ServiceForwarding.PRESENT))
                        .findFirst()
                        .map(each ->
                                finding(
                                        Cause.ENTRY_CHANGED,
                                        from,
                                        "the entries for "
                                                + each.address()
                                                + " on "
                                                + from
                                                + " are "
                                                + each.state()));
        return Hop.of(
                from + " → " + node,
                "VXLAN "
                        + network.vni()
                        + " to "
                        + address
                        + ":"
                        + network.port()
                        + "/udp"
                        + (isTunneled(from, node) ? ", in WireGuard" : ""),
                entries.or(() -> path(from, node, network.port() == WIREGUARD_PORT)));
    }

    private boolean isTunneled(String from, String to) {
        return diagnosis.paths().stream()
                .anyMatch(each ->
                        each.isTunneled()
                                && each.from().name().equals(from)
                                && each.to().name().equals(to));
    }

    /// What makes a path fail in either direction, since answers return on it.
    private Optional<Finding> path(String from, String to, boolean encrypted) {
        boolean open =
                diagnosis.paths().stream()
                        .filter(each ->
                                each.from().name().equals(from) && each.to().name().equals(to)
                                        || each.from().name().equals(to)
                                                && each.to().name().equals(from))
                        .allMatch(each ->
                                each.state() == Path.State.OPEN
                                        || each.state() == Path.State.UNENCRYPTED_ONLY
                                                && !encrypted);
        return open
                ? Optional.empty()
                : diagnosis.findings().stream()
                        .filter(each ->
                                each.cause().breaksPaths()
                                        || encrypted && each.cause() == Cause.LINK_CHANGED)
                        .filter(each -> each.nodes().contains(from) || each.nodes().contains(to))
                        .findFirst()
                        .or(() ->
                                Optional.of(
                                        finding(
                                                Cause.UNREACHABLE,
                                                to,
                                                from + " ↔ " + to + ": packets are lost")));
    }

    private Hop task(OnNetwork onStart, String node, Endpoint target) {
        String name = Optional.ofNullable(tasks.get(target.task())).map(Place::task).orElse("");
        String where = name + " on " + node;
        ServiceForwarding there = nodes.get(node);
        if (there == null) {
            return new Hop(
                    where, target.address() + " was not examined", about(Cause.NODE_SILENT, node));
        }
        Optional<OnNetwork> network =
                there.networks().stream()
                        .filter(each -> each.id().equals(onStart.id()))
                        .findFirst();
        Optional<Finding> fault = network.flatMap(each -> fault(node, each));
        String answer =
                network.stream()
                        .flatMap(each -> each.endpoints().stream())
                        .filter(each -> each.task().equals(target.task()) && each.here())
                        .map(Endpoint::answer)
                        .findFirst()
                        .orElse("missing");
        Optional<Port> port = there.ports().stream().filter(this::isTried).findFirst();
        boolean tcp = port.filter(each -> !each.protocol().equals("tcp")).isEmpty();
        String socket =
                target.address() + ":" + port.map(Port::target).orElse(0) + (tcp ? "" : "/udp");
        return switch (answer) {
            case "takes-datagrams" -> Hop.of(where, socket + " does not refuse datagrams", fault);
            case "accepts" -> Hop.of(where, socket + " accepts connections", fault);
            case "pings" -> Hop.of(where, target.address() + " responds", fault);
            case "" -> Hop.of(where, target.address(), fault);
            case "refuses", "refuses-datagrams" -> {
                String what = "nothing is listening on " + socket;
                yield new Hop(
                        where,
                        what,
                        fault.orElseGet(
                                () -> finding(Cause.TASK_REFUSES, node, name + ": " + what)));
            }
            default -> {
                String what = target.address() + " is not responding";
                yield new Hop(
                        where,
                        what,
                        fault.orElseGet(
                                () -> finding(Cause.TASK_SILENT, node, name + ": " + what)));
            }
        };
    }

    private boolean isTried(Port port) {
        return question.port().isEmpty()
                ? port.protocol().equals("tcp")
                : port.key().equals(question.port());
    }

    /// What was found about a node as a whole.
    private Finding about(Cause otherwise, String node) {
        return diagnosis.findings().stream()
                .filter(each -> each.nodes().contains(node))
                .findFirst()
                .orElseGet(() ->
                        finding(otherwise, node, node + " did not report its forwarding state"));
    }

    private Finding finding(Cause cause, String node, String evidence) {
        String command =
                cause.command().replace("NODE", node).replace("SERVICE", question.service());
        return new Finding(cause, List.of(node), List.of(evidence), command);
    }
}
