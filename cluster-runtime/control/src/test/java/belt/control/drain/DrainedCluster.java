package belt.control.drain;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.DrainOps;
import belt.model.Availability;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.drain.Drain;
import belt.model.drain.DrainRequest;
import belt.store.Action;
import belt.store.ChangeAuthor;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// A stepped cluster with the nodes `n1`, `n2` and so on, and the requests of an operator who drains them.
final class DrainedCluster {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    final SteppedCluster cluster = new SteppedCluster();
    final Map<String, NodeId> nodes = new LinkedHashMap<>();

    /// An operator's request is committed at once, even while the proposals of the loops wait.
    final DrainOps ops =
            new DrainOps(
                    cluster.store,
                    actions -> {
                        var result = cluster.log.propose(actions);
                        cluster.log.commitAll();
                        return result;
                    },
                    cluster.clock);

    DrainedCluster(int size) {
        for (int i = 1; i <= size; i++) {
            nodes.put("n" + i, cluster.join(Specs.node("n" + i)).id());
        }
        cluster.lead();
    }

    NodeId id(String node) {
        return Objects.requireNonNull(nodes.get(node));
    }

    ServiceId deploy(ServiceSpec spec) {
        ServiceId id = cluster.create(spec);
        cluster.settle();
        return id;
    }

    /// The service `db`, whose replicas have their volumes `data1`, `data2` and so on claimed on these nodes.
    ServiceId deployDatabase(String... holders) {
        for (int i = 0; i < holders.length; i++) {
            cluster.propose(new Action.ClaimVolume("data" + (i + 1), id(holders[i])));
        }
        return deploy(
                Specs.mounting("db", Map.of(), List.of("data{{.Task.Slot}}"))
                        .withReplicas(holders.length));
    }

    void start(String name, Drain.Purpose purpose, String... members) {
        start(
                new DrainRequest(
                        name,
                        purpose,
                        Stream.of(members).map(this::id).toList(),
                        TIMEOUT,
                        List.of()));
    }

    void start(DrainRequest request) {
        try (var _ = new ChangeAuthor("ada", "belt node drain").begin()) {
            ops.start(request);
        }
    }

    void release(String node) {
        ops.release(Set.of(id(node)));
    }

    Drain drain(String name) {
        return cluster.store.read(view -> view.find(Drain.KIND, name)).orElseThrow();
    }

    Availability availability(String node) {
        return cluster.node(id(node)).spec().availability();
    }

    List<Availability> availabilities() {
        return nodes.keySet().stream().map(this::availability).toList();
    }

    void pass(int seconds) {
        cluster.pass(Duration.ofSeconds(seconds));
    }
}
