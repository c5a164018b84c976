package belt.operations.diagnosis.doctor;

import belt.client.NetworkFacts;
import belt.client.NetworkFacts.Address;
import belt.client.NetworkFacts.Difference;
import belt.client.NetworkFacts.Usage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is wrong with a node by itself, whatever arrives from others. Pure functions.
final class NodeCauses {
    /// Certificates, tokens and logs of nodes disagree beyond that.
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(10);

    /// The kernel refuses new connections before the last entry is taken.
    private static final double FULL = 0.98;

    /// Less than a manager needs for a segment of its log and a snapshot.
    private static final long DISK_FLOOR_BYTES = 32L << 20;

    private final List<ExaminedNode> nodes;
    private final Map<String, Long> nodesPerId;
    private final Duration earliest;
    private final Duration latest;

    /// @param nodes all examined nodes
    NodeCauses(List<ExaminedNode> nodes) {
        this.nodes = nodes;
        this.nodesPerId =
                nodes.stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> each.facts().nodeId(), Collectors.counting()));
        // Each clock is known only to lie in a range, and so is their median.
        this.earliest = usual(each -> each.ahead().minus(each.uncertainty()));
        this.latest = usual(each -> each.ahead().plus(each.uncertainty()));
    }

    /// Why no container's packet can leave or reach a node; the first reason only.
    Optional<Finding> blocking(ExaminedNode node) {
        return Stream.of(
                        sameIdentity(node),
                        addressMissing(node),
                        tunnel(node),
                        full(Cause.CONNECTIONS_FULL, node, node.facts().connections()),
                        neighbours(node))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Finding> sameIdentity(ExaminedNode node) {
        return nodesPerId.getOrDefault(node.facts().nodeId(), 0L) < 2
                ? Optional.empty()
                : Optional.of(
                        Finding.of(
                                Cause.SAME_IDENTITY,
                                List.of(node.name()),
                                node.name() + " is node " + node.facts().nodeId()));
    }

    private Optional<Finding> addressMissing(ExaminedNode node) {
        if (node.advertised().isPresent()) {
            return Optional.empty();
        }
        String address = node.facts().dataPath();
        String owner =
                nodes.stream()
                        .filter(each -> has(each, address))
                        .findFirst()
                        .map(each -> ", which belongs to " + each.name())
                        .orElse("");
        String own = String.join(", ", node.facts().addresses().stream().map(this::text).toList());
        return Optional.of(
                Finding.of(
                        Cause.ADDRESS_MISSING,
                        List.of(node.name()),
                        node.name() + " advertises " + address + owner + "; it has " + own));
    }

    private static boolean has(ExaminedNode node, String address) {
        return node.facts().addresses().stream()
                .anyMatch(each -> each.address().startsWith(address + "/"));
    }

    private String text(Address address) {
        return address.address().replaceFirst("/.*", "") + " on " + address.device();
    }

    private static Optional<Finding> tunnel(ExaminedNode node) {
        String port = node.facts().port() + "/udp";
        String holder = node.facts().portHolder();
        return switch (node.paths().tunnel()) {
            case "open" -> Optional.empty();
            case "port-taken" ->
                    Optional.of(
                            Finding.of(
                                    Cause.DATA_PORT_TAKEN,
                                    List.of(node.name()),
                                    (holder.isEmpty() ? "another program" : holder)
                                            + " is using "
                                            + port
                                            + " on "
                                            + node.name()));
            case "unsupported" -> Optional.of(refused(Cause.NO_VXLAN, node));
            default -> Optional.of(refused(Cause.TUNNEL_REFUSED, node));
        };
    }

    private static Finding refused(Cause cause, ExaminedNode node) {
        return Finding.of(
                cause, List.of(node.name()), node.name() + " reports: " + node.paths().error());
    }

    private static Optional<Finding> full(Cause cause, ExaminedNode node, Usage usage) {
        return usage.limit() > 0 && usage.entries() >= usage.limit() * FULL
                ? Optional.of(
                        new Finding(
                                cause,
                                List.of(node.name()),
                                List.of(
                                        "%s uses %d of %d entries"
                                                .formatted(
                                                        node.name(),
                                                        usage.entries(),
                                                        usage.limit())),
                                cause.command()
                                        .replace("LIMIT", Long.toString(2L * usage.limit()))))
                : Optional.empty();
    }

    /// The networks' own entries are permanent and do not count for the limit, so only refused ones prove that.
    private static Optional<Finding> neighbours(ExaminedNode node) {
        Usage usage = node.facts().neighbours();
        return usage.overflows() > 0 ? full(Cause.NEIGHBOURS_FULL, node, usage) : Optional.empty();
    }

    /// What is wrong beside that.
    ///
    /// @param blocked whether {@link #blocking} explains what the kernel refuses
    List<Finding> others(ExaminedNode node, boolean blocked) {
        var all = new ArrayList<Finding>();
        for (Difference difference : node.facts().differences()) {
            Cause cause = cause(difference);
            if (cause != Cause.KERNEL_REFUSES || !blocked) {
                all.add(
                        Finding.of(
                                cause,
                                List.of(node.name()),
                                node.name()
                                        + ", "
                                        + difference.where()
                                        + ": "
                                        + difference.what()));
            }
        }
        for (NetworkFacts.Overlap overlap : node.facts().overlaps()) {
            all.add(
                    Finding.of(
                            Cause.SUBNET_OVERLAP,
                            List.of(node.name()),
                            "network %s has %s, but %s reaches %s outside of the cluster"
                                    .formatted(
                                            overlap.network(),
                                            overlap.subnet(),
                                            node.name(),
                                            overlap.route())));
        }
        clock(node).ifPresent(all::add);

        all.addAll(fullDisks(node.name(), node.facts().disks()));
        return all;
    }

    static List<Finding> fullDisks(String node, List<NetworkFacts.Disk> disks) {
        return disks.stream()
                .filter(disk -> disk.freeBytes() < DISK_FLOOR_BYTES)
                .map(disk ->
                        Finding.of(
                                Cause.DISK_FULL,
                                List.of(node),
                                "%s has %d MiB free for %s"
                                        .formatted(node, disk.freeBytes() >> 20, disk.folder())))
                .toList();
    }

    static Cause cause(Difference difference) {
        return switch (difference.kind()) {
            case "setting" -> Cause.SETTING_CHANGED;
            case "link" -> Cause.LINK_CHANGED;
            case "rule" -> Cause.RULE_CHANGED;
            case "forward" -> Cause.FORWARD_DROPPED;
            case "blocked" -> Cause.FORWARD_BLOCKED;
            case "entry" -> Cause.ENTRY_CHANGED;
            default -> Cause.KERNEL_REFUSES;
        };
    }

    private Optional<Finding> clock(ExaminedNode node) {
        Duration allowed = CLOCK_TOLERANCE.plus(node.uncertainty());
        if (node.ahead().minus(latest).compareTo(allowed) <= 0
                && earliest.minus(node.ahead()).compareTo(allowed) <= 0) {
            return Optional.empty();
        }
        Duration off = node.ahead().minus(usual(ExaminedNode::ahead));
        String where = off.isNegative() ? " s behind" : " s ahead of";
        return Optional.of(
                Finding.of(
                        Cause.CLOCK_OFF,
                        List.of(node.name()),
                        node.name() + " is " + off.abs().toSeconds() + where + " the others"));
    }

    /// What most clocks show, the operator's among them.
    private Duration usual(Function<ExaminedNode, Duration> ahead) {
        List<Duration> all =
                Stream.concat(Stream.of(Duration.ZERO), nodes.stream().map(ahead))
                        .sorted()
                        .toList();
        return all.get(all.size() / 2);
    }
}
