package belt.operations.diagnosis.dashboard;

import belt.client.ClusterLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;

/// The usage of the cluster and of each node, service and volume during the last hour. Not thread-safe.
public final class UsageHistory {
    /// Stands for an amount that was not measured.
    public static final long UNKNOWN = -1;

    private static final Duration SPAN = Duration.ofHours(1);

    public enum Kind {
        CLUSTER,
        NODE,
        SERVICE,
        VOLUME
    }

    /// @param name a node's id; empty for the cluster
    public record Subject(Kind kind, String name) {
        public static final Subject CLUSTER = new Subject(Kind.CLUSTER, "");
    }

    /// The cluster's amounts are the sums over the nodes that reported. A service's disk usage is that of its claimed volumes.
    public record Point(Instant at, long nanoCpus, long memoryBytes, long diskBytes) {}

    private final Map<Subject, Deque<Point>> series = new HashMap<>();

    /// Adds a measurement, and forgets the subjects that no longer exist. A volume is missing from it while its node is silent.
    void add(ClusterLoad load, Instant at) {
        var points = new HashMap<Subject, Point>();
        var sizes = new HashMap<String, Long>();
        for (ClusterLoad.Volume volume : load.volumes()) {
            long size = volume.sizeBytes().orElse(UNKNOWN);
            sizes.put(volume.name(), size);
            points.put(
                    new Subject(Kind.VOLUME, volume.name()), new Point(at, UNKNOWN, UNKNOWN, size));
        }
        for (ClusterLoad.Service service : load.services()) {
            List<Long> own =
                    service.volumes().stream()
                            .map(name -> sizes.getOrDefault(name, UNKNOWN))
                            .toList();
            long disk =
                    own.isEmpty() || own.contains(UNKNOWN)
                            ? UNKNOWN
                            : own.stream().mapToLong(each -> each).sum();
            points.put(
                    new Subject(Kind.SERVICE, service.name()),
                    new Point(
                            at,
                            service.nanoCpus().orElse(UNKNOWN),
                            service.memoryBytes().orElse(UNKNOWN),
                            disk));
        }
        for (ClusterLoad.Node node : load.nodes()) {
            points.put(
                    new Subject(Kind.NODE, node.id()),
                    new Point(
                            at,
                            node.nanoCpus().orElse(UNKNOWN),
                            node.memoryBytes().orElse(UNKNOWN),
                            node.diskBytes().orElse(UNKNOWN)));
        }
        points.put(
                Subject.CLUSTER,
                new Point(
                        at,
                        sum(load, ClusterLoad.Node::nanoCpus),
                        sum(load, ClusterLoad.Node::memoryBytes),
                        sum(load, ClusterLoad.Node::diskBytes)));

        series.keySet()
                .removeIf(subject -> subject.kind() != Kind.VOLUME && !points.containsKey(subject));
        points.forEach((subject, point) ->
                series.computeIfAbsent(subject, _ -> new ArrayDeque<>()).add(point));
        Instant oldest = at.minus(SPAN);
        for (Deque<Point> each : series.values()) {
            while (!each.isEmpty() && each.getFirst().at().isBefore(oldest)) {
                each.removeFirst();
            }
        }
        series.values().removeIf(Deque::isEmpty);
    }

    private static long sum(ClusterLoad load, Function<ClusterLoad.Node, OptionalLong> amount) {
        return load.nodes().stream()
                .flatMapToLong(node -> amount.apply(node).stream())
                .reduce(Long::sum)
                .orElse(UNKNOWN);
    }

    /// The oldest first.
    List<Point> of(Subject subject) {
        Deque<Point> points = series.get(subject);
        return points == null ? List.of() : List.copyOf(points);
    }
}
