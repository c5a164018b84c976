package belt.operations.diagnosis.doctor;

import belt.client.NetworkFacts.Address;
import belt.client.PathReport.Heard;
import belt.client.PathReport.Manager;
import belt.net.probe.Purpose;
import belt.operations.diagnosis.doctor.DropRule.Packet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is wrong between nodes. Pure functions.
///
/// @param nodes all examined nodes
/// @param byWay the paths between those of them that probed each other
record PathCauses(List<ExaminedNode> nodes, Map<Way, Path> byWay) {
    /// As nodes call it among their differences.
    private static final String SITE_TUNNEL = "tunnel to other sites";

    private static final int PROBE_PORT = 7946;

    /// What that tunnel adds to a packet.
    private static final int BETWEEN_SITES = 80;

    /// @param from the sender's number
    /// @param to the receiver's number
    record Way(int from, int to) {}

    static PathCauses of(List<ExaminedNode> nodes) {
        Map<Integer, ExaminedNode> byNumber =
                nodes.stream().collect(Collectors.toMap(ExaminedNode::number, each -> each));
        int wanted = nodes.stream().mapToInt(each -> each.facts().mtu()).max().orElse(0);
        var byWay = new LinkedHashMap<Way, Path>();
        for (ExaminedNode to : nodes) {
            List<Heard> inOrder =
                    to.paths().peers().stream()
                            .sorted(Comparator.comparingInt(Heard::number))
                            .toList();
            for (Heard heard : inOrder) {
                ExaminedNode from = byNumber.get(heard.number());
                if (from != null) {
                    byWay.put(new Way(from.number(), to.number()), path(from, to, heard, wanted));
                }
            }
        }
        return new PathCauses(nodes, byWay);
    }

    private static Path path(ExaminedNode from, ExaminedNode to, Heard heard, int wanted) {
        boolean known = from.paths().hearsDatagrams() && to.paths().hearsDatagrams();
        Optional<Heard> back =
                from.paths().peers().stream()
                        .filter(each -> each.number() == to.number())
                        .findFirst();
        return new Path(
                from,
                to,
                heard.datagram() || !known,
                heard.frame(),
                back.filter(Heard::echo).isPresent(),
                back.filter(Heard::stream).isPresent(),
                !Boolean.FALSE.equals(heard.encrypted()),
                wanted,
                new Loss(heard.sent() - heard.arrived(), heard.sent()));
    }

    List<Path> paths() {
        return List.copyOf(byWay.values());
    }

    /// Whether packets arrive, or nobody tried.
    private boolean isOpen(ExaminedNode from, ExaminedNode to) {
        Path path = byWay.get(new Way(from.number(), to.number()));
        return path == null || path.arrives();
    }

    private boolean isLossy(ExaminedNode from, ExaminedNode to) {
        Path path = byWay.get(new Way(from.number(), to.number()));
        return path != null && path.loss().isCertain();
    }

    /// Why a node is not reached although nothing is closed: it advertises the address of an interface to which the
    /// others have no way, while another of its interfaces is on their network.
    Optional<Finding> wrongInterface(ExaminedNode node) {
        List<Path> in =
                node.paths().peers().stream()
                        .flatMap(heard ->
                                Stream.ofNullable(
                                        byWay.get(new Way(heard.number(), node.number()))))
                        .filter(each -> !each.isTunneled())
                        .toList();
        Optional<Address> advertised = node.advertised();
        if (in.isEmpty() || in.stream().anyMatch(Path::arrives) || advertised.isEmpty()) {
            return Optional.empty();
        }
        List<ExaminedNode> others =
                nodes.stream()
                        .filter(each ->
                                !each.equals(node)
                                        && each.facts().site().equals(node.facts().site()))
                        .toList();
        if (others.stream().anyMatch(each -> ExaminedNode.isNear(advertised.get(), each))) {
            return Optional.empty();
        }
        return node.facts().addresses().stream()
                .filter(each -> others.stream().allMatch(other -> ExaminedNode.isNear(each, other)))
                .findFirst()
                .map(better ->
                        Finding.of(
                                Cause.WRONG_INTERFACE,
                                List.of(node.name()),
                                "%s advertises %s on %s; the others are on the network of %s, %s"
                                        .formatted(
                                                node.name(),
                                                advertised.get().address(),
                                                advertised.get().device(),
                                                better.device(),
                                                better.address())));
    }

    /// What is wrong between nodes that have nothing wrong by themselves.
    ///
    /// @param blocked the numbers of the others
    List<Finding> findings(Set<Integer> blocked) {
        List<Path> open =
                byWay.values().stream()
                        .filter(each -> !blocked.contains(each.from().number()))
                        .filter(each -> !blocked.contains(each.to().number()))
                        .toList();
        var all = new ArrayList<>(smallInterfaces());
        Set<String> small =
                all.stream().flatMap(each -> each.nodes().stream()).collect(Collectors.toSet());
        Map<Cause, List<Path>> byCause =
                open.stream()
                        .filter(each -> cause(each).isPresent())
                        .collect(Collectors.groupingBy(each -> cause(each).orElseThrow()));
        byCause.forEach((cause, broken) -> {
            List<Path> unexplained =
                    cause == Cause.LARGE_PACKETS_LOST
                            ? broken.stream()
                                    .filter(each -> !small.contains(each.from().name()))
                                    .filter(each -> !small.contains(each.to().name()))
                                    .toList()
                            : broken;
            all.addAll(blame(cause, unexplained));
        });
        all.addAll(managers(blocked));
        return all;
    }

    /// The first layer that fails on a path.
    private Optional<Cause> cause(Path path) {
        boolean both = isOpen(path.to(), path.from());
        if (path.frame() == 0 && path.echo()) {
            return Optional.of(Cause.CHECKSUMS_WRONG);
        }
        if (path.isTunneled() && !path.arrives()) {
            // a node that could not make its end says why
            return hasNoTunnel(path.from()) || hasNoTunnel(path.to())
                    ? Optional.empty()
                    : Optional.of(Cause.SITE_UNREACHABLE);
        }
        if (path.frame() == 0) {
            return Optional.of(
                    path.datagram() || path.stream() ? Cause.DATA_PORT_CLOSED : Cause.UNREACHABLE);
        }
        if (path.loss().isCertain()) {
            return Optional.of(Cause.PACKETS_LOST);
        }
        if (isLossy(path.to(), path.from())) {
            return Optional.empty(); // answers may have been lost
        }
        if (path.frame() < path.wanted()) {
            return Optional.of(Cause.LARGE_PACKETS_LOST);
        }
        if (!path.encrypted()
                && both
                && !hasChangedLink(path.from())
                && !hasChangedLink(path.to())) {
            return Optional.of(Cause.ENCRYPTED_PORT_CLOSED);
        }
        // a connection needs both directions
        return path.datagram() && (path.stream() || !both)
                ? Optional.empty()
                : Optional.of(Cause.PROBE_PORT_CLOSED);
    }

    /// A WireGuard interface that has lost a key explains its silence.
    private static boolean hasChangedLink(ExaminedNode node) {
        return node.facts().differences().stream()
                .anyMatch(each -> NodeCauses.cause(each) == Cause.LINK_CHANGED);
    }

    private static boolean hasNoTunnel(ExaminedNode node) {
        return node.facts().differences().stream()
                .anyMatch(each -> each.where().equals(SITE_TUNNEL));
    }

    /// Interfaces that pass less than the networks need.
    private List<Finding> smallInterfaces() {
        var all = new ArrayList<Finding>();
        for (ExaminedNode node : nodes) {
            int wanted = node.facts().mtu();
            node.advertised()
                    .filter(each -> each.mtu() < wanted)
                    .ifPresent(each ->
                            all.add(
                                    large(
                                            List.of(node.name()),
                                            each.mtu(),
                                            "%s of %s has an MTU of %d, the networks need %d"
                                                    .formatted(
                                                            each.device(),
                                                            node.name(),
                                                            each.mtu(),
                                                            wanted))));
        }
        return all;
    }

    private static Finding large(List<String> nodes, int size, String evidence) {
        Cause cause = Cause.LARGE_PACKETS_LOST;
        String command = cause.command().replace("SIZE", Integer.toString(size));
        return new Finding(cause, nodes, List.of(evidence), command);
    }

    /// Blames the rules that were seen to drop the probes, on whichever side they stand; nodes only for the rest.
    private List<Finding> blame(Cause cause, List<Path> broken) {
        var left = new ArrayList<>(broken);
        var all = new ArrayList<Finding>();
        Predicate<Packet> probe =
                each ->
                        cause == Cause.PROBE_PORT_CLOSED
                                ? each.purpose() == Purpose.PEER && each.port() == PROBE_PORT
                                : each.purpose() == null;
        for (ExaminedNode node : nodes) {
            for (DropRule rule : node.ways().rules()) {
                List<Path> its =
                        broken.stream().filter(each -> explains(rule, probe, node, each)).toList();
                if (rule.isTraced() ? !its.isEmpty() : its.stream().anyMatch(left::contains)) {
                    left.removeAll(its);
                    // a rule against frames may close belt's other ports too
                    DropRule seen =
                            rule.only(each ->
                                    each.purpose() == null
                                            || (each.purpose() == Purpose.PEER
                                                    && isOwnPort(each.port())));
                    all.add(seen.blamed(cause, finding(cause, node, its).evidence()));
                }
            }
        }
        all.addAll(byNode(cause, left));
        return all;
    }

    private boolean isOwnPort(int port) {
        return port == PROBE_PORT
                || nodes.stream()
                        .flatMap(each -> each.paths().managers().stream())
                        .anyMatch(each -> each.address().endsWith(":" + port));
    }

    private boolean explains(DropRule rule, Predicate<Packet> probe, ExaminedNode node, Path path) {
        boolean sends = path.from().equals(node);
        if (!path.touches(node)) {
            return false;
        }
        if (!rule.isTraced()) {
            return !rule.filtersForwarding()
                    && (path.state() == Path.State.OPEN
                            ? rule.mayMatch("tcp|udp", PROBE_PORT)
                            : rule.mayMatch("udp", node.facts().port(), 51_820, 51_821))
                    && !rule.chain()
                            .name()
                            .matches(sends ? "INPUT|PREROUTING" : "OUTPUT|POSTROUTING");
        }
        Predicate<Packet> ofThird =
                packet ->
                        nodes.stream()
                                .anyMatch(other ->
                                        !path.touches(other)
                                                && other.facts().site().equals(node.facts().site())
                                                && other.facts()
                                                        .dataPath()
                                                        .equals(packet.source()));
        return rule.dropped(
                probe.and(each -> each.in().isEmpty() == (sends != each.answer()))
                        .and(ofThird.negate()));
    }

    /// Blames as few nodes as possible: first the one that most of the broken paths have in common, at best as their
    /// receiver.
    private List<Finding> byNode(Cause cause, List<Path> broken) {
        var left = new ArrayList<>(broken);
        var all = new ArrayList<Finding>();
        while (!left.isEmpty()) {
            ExaminedNode node = busiest(left);
            List<Path> its = left.stream().filter(each -> each.touches(node)).toList();
            left.removeAll(its);
            all.add(finding(cause, node, its));
        }
        return all;
    }

    private ExaminedNode busiest(List<Path> paths) {
        var in = new HashMap<Integer, Integer>();
        var out = new HashMap<Integer, Integer>();
        for (Path path : paths) {
            in.merge(path.to().number(), 1, Integer::sum);
            out.merge(path.from().number(), 1, Integer::sum);
        }
        return nodes.stream()
                .max(
                        Comparator.comparingInt(each ->
                                weight(
                                        in.getOrDefault(each.number(), 0),
                                        out.getOrDefault(each.number(), 0))))
                .orElseThrow();
    }

    private static int weight(int in, int out) {
        return 2 * (in + out) + (in >= out && in > 0 ? 1 : 0);
    }

    private static Finding finding(Cause cause, ExaminedNode node, List<Path> broken) {
        String where = arrows(node, broken);
        int port = node.facts().port();
        boolean datagrams = broken.stream().allMatch(Path::datagram);
        return switch (cause) {
            case DATA_PORT_CLOSED ->
                    Finding.of(
                            cause,
                            List.of(node.name()),
                            where
                                    + ": VXLAN frames to "
                                    + port
                                    + "/udp are lost, "
                                    + (datagrams ? "other packets arrive" : "TCP arrives"));
            case PACKETS_LOST ->
                    Finding.of(
                            cause,
                            List.of(node.name()),
                            where
                                    + ": "
                                    + broken.stream()
                                            .map(Path::loss)
                                            .reduce(Loss::plus)
                                            .orElseThrow()
                                            .text("packets"));
            case SITE_UNREACHABLE ->
                    Finding.of(
                            cause,
                            List.of(node.name()),
                            where + ": WireGuard on 51821/udp gets no response");
            case ENCRYPTED_PORT_CLOSED ->
                    Finding.of(
                            cause,
                            List.of(node.name()),
                            where
                                    + ": WireGuard on 51820/udp gets no response, other packets arrive");
            case CHECKSUMS_WRONG -> {
                String device = node.advertised().map(Address::device).orElse("DEVICE");
                yield new Finding(
                        cause,
                        List.of(node.name()),
                        List.of(where + ": pings arrive through the tunnel, datagrams do not"),
                        cause.command().replace("DEVICE", device));
            }
            case PROBE_PORT_CLOSED ->
                    Finding.of(
                            cause,
                            List.of(node.name()),
                            where
                                    + ": 7946/"
                                    + (datagrams ? "tcp" : "udp")
                                    + " is closed, the networks work");
            case LARGE_PACKETS_LOST -> {
                int size = broken.stream().mapToInt(Path::frame).min().orElse(0);
                yield large(
                        List.of(node.name()),
                        size + (node.facts().tunnels().isEmpty() ? 0 : BETWEEN_SITES),
                        where
                                + ": packets of "
                                + size
                                + " bytes arrive, those of "
                                + broken.getFirst().wanted()
                                + " are lost");
            }
            default -> Finding.of(cause, List.of(node.name()), where + ": nothing arrives");
        };
    }

    /// `node1, node3 → node2`, or `↔` where both directions are broken.
    private static String arrows(ExaminedNode node, List<Path> broken) {
        Set<String> in = names(node, broken, Path::from);
        Set<String> out = names(node, broken, Path::to);
        if (in.equals(out)) {
            return node.name() + " ↔ " + String.join(", ", in);
        }
        var parts = new ArrayList<String>();
        if (!in.isEmpty()) {
            parts.add(String.join(", ", in) + " → " + node.name());
        }
        if (!out.isEmpty()) {
            parts.add(node.name() + " → " + String.join(", ", out));
        }
        return String.join("; ", parts);
    }

    private static Set<String> names(
            ExaminedNode node, List<Path> broken, Function<Path, ExaminedNode> end) {
        return broken.stream()
                .map(end)
                .filter(each -> !each.equals(node))
                .map(ExaminedNode::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Managers whose cluster port is closed although packets reach them.
    private List<Finding> managers(Set<Integer> blocked) {
        var all = new ArrayList<Finding>();
        Set<String> ids =
                nodes.stream()
                        .flatMap(each -> each.paths().managers().stream())
                        .map(Manager::nodeId)
                        .collect(Collectors.toSet());
        for (ExaminedNode manager :
                nodes.stream().filter(each -> ids.contains(each.facts().nodeId())).toList()) {
            var from = new ArrayList<ExaminedNode>();
            String address = "";
            for (ExaminedNode node : nodes) {
                Optional<Manager> missed =
                        node.paths().managers().stream()
                                .filter(each ->
                                        !each.reached()
                                                && each.nodeId().equals(manager.facts().nodeId()))
                                .findFirst();
                if (missed.isPresent()
                        && !node.equals(manager)
                        && isOpen(node, manager)
                        && isOpen(manager, node)
                        && !isLossy(node, manager)
                        && !isLossy(manager, node)) {
                    from.add(node);
                    address = missed.get().address();
                }
            }
            if (!from.isEmpty() && !blocked.contains(manager.number())) {
                all.addAll(closedManager(manager, from, address));
            }
        }
        return all;
    }

    private static List<Finding> closedManager(
            ExaminedNode manager, List<ExaminedNode> from, String address) {
        String senders = from.stream().map(ExaminedNode::name).collect(Collectors.joining(", "));
        String seen = senders + " → " + manager.name() + ": no connection to " + address;
        Predicate<Packet> probe =
                each -> each.purpose() == Purpose.PEER && address.endsWith(":" + each.port());
        List<Finding> byRules =
                Stream.concat(Stream.of(manager), from.stream())
                        .flatMap(each -> each.ways().rules().stream())
                        .filter(each -> each.dropped(probe))
                        .map(each ->
                                each.only(probe).blamed(Cause.MANAGER_PORT_CLOSED, List.of(seen)))
                        .toList();
        return byRules.isEmpty()
                ? List.of(Finding.of(Cause.MANAGER_PORT_CLOSED, List.of(manager.name()), seen))
                : byRules;
    }
}
