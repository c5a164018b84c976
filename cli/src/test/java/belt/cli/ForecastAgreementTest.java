package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.describe.NodeDescriber;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.PublishedPort;
import belt.control.scheduler.PlacementReport;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Availability;
import belt.model.MinimumVersion;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeSpec;
import belt.model.NodeState;
import belt.model.Placement;
import belt.model.Platform;
import belt.model.PrivatePort;
import belt.model.Protocol;
import belt.model.Resources;
import belt.model.RestartPolicy;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.placement.Constraints;
import belt.model.preview.Preview;
import belt.operations.applications.relocation.Forecast;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Forecasts generated changes of a mixed cluster, carries them out, and compares the tasks that the leader's scheduler cannot place.
/// `-Dbelt.seed` and `-Dbelt.rounds` generate other clusters.
///
/// Only one movable service asks for each resource, because the order in which the scheduler serves competing services is not defined.
class ForecastAgreementTest {
    private static final long SEED = Long.getLong("belt.seed", 1);
    private static final int ROUNDS = Integer.getInteger("belt.rounds", 8);
    private static final long CPU = 1_000_000_000L;
    private static final long GIB = 1L << 30;
    private static final String WORKER = "node.role==worker";
    private static final String IN_ZONE = "node.labels.zone==a";

    private final Random random = new Random(SEED);
    private final TestCluster cluster =
            TestCluster.builder().managers(1).heartbeat(Duration.ofSeconds(20)).start();
    private final ClusterClient api = cluster.api();
    private final List<TestNode> workers = new ArrayList<>();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void theForecastStrandsTheTasksThatTheSchedulerCannotPlace() {
        System.out.println("seed " + SEED);
        api.networks().create(NetworkSpec.overlay("plain"));
        api.networks()
                .create(
                        new NetworkSpec(
                                "sealed",
                                Map.of(),
                                NetworkSpec.OVERLAY,
                                Map.of(NetworkSpec.ENCRYPTED, ""),
                                false,
                                false,
                                false,
                                false,
                                "default",
                                Map.of(),
                                List.of(),
                                ""));
        var reasons = new TreeSet<String>();
        for (int round = 0; round < ROUNDS; round++) {
            while (workers.size() < 2) {
                join(machine(random.nextInt(7) > 0, features()), labels());
            }
            deploy();
            compare("seed " + SEED + ", round " + round)
                    .forEach(each -> reasons.add(each.reason()));
            api.services().list().forEach(each -> api.services().remove(each.id()));
            Await.until(
                    "no tasks",
                    () ->
                            cluster.store()
                                    .read(view ->
                                            view.tasks().stream()
                                                    .allMatch(task -> task.state().terminal())));
            TestNode oldest = workers.removeFirst();
            String id = oldest.id();
            oldest.kill();
            api.nodes().remove(id, true);
        }
        System.out.println("reasons: " + reasons);
        assertThat(reasons).hasSizeGreaterThan(3);
    }

    /// One node loses tasks, after another one may have joined or changed.
    private List<Preview.Stranded> compare(String round) {
        NodeSummary victim = api.nodes().require(workers.getFirst().id());
        Forecast forecast = Forecast.of(api);
        Runnable preparation = () -> {};
        if (random.nextBoolean()) {
            boolean engine = random.nextInt(7) > 0;
            TestNode machine = machine(engine, NodeDescriber.ON_NETWORKS);
            Map<String, String> labels = labels();
            forecast.join(machine.name(), false, labels, machine.api().system().host(engine, 0));
            preparation = () -> join(machine, labels);
        } else if (random.nextBoolean()) {
            NodeSummary other = api.nodes().require(workers.getLast().id());
            NodeSpec spec = other.spec().withLabel("zone", "a");
            forecast.change(other, spec);
            preparation = () -> api.nodes().change(other.id(), _ -> spec);
        }
        NodeSpec evicting =
                random.nextInt(4) == 0
                        ? victim.spec().withLabel("zone", "b")
                        : victim.spec().withAvailability(Availability.DRAIN);
        List<Preview.Stranded> stranded = forecast.change(victim, evicting).result().stranded();

        preparation.run();
        Map<String, Long> before = awaitPending();
        api.nodes().change(victim.id(), _ -> evicting);
        Map<String, Long> after = awaitPending();

        stranded.forEach(
                each -> before.merge(each.service(), (long) each.tasks().size(), Long::sum));
        assertThat(after).as("%s: %s", round, stranded).isEqualTo(before);
        return stranded;
    }

    private List<String> features() {
        return pick(
                List.of(
                        List.of(),
                        MinimumVersion.FEATURES,
                        Stream.concat(
                                        MinimumVersion.FEATURES.stream(),
                                        Stream.of(NodeDescription.NETWORKS))
                                .toList(),
                        NodeDescriber.ON_NETWORKS));
    }

    private Map<String, String> labels() {
        return Map.of("zone", pick(List.of("a", "a", "b")));
    }

    private TestNode machine(boolean engine, List<String> features) {
        TestNode node = cluster.machine("node" + (cluster.nodes().size() + 1));
        node.machine()
                .architecture(pick(List.of("x86_64", "aarch64")))
                .resources(random.nextInt(1, 4) * CPU, random.nextInt(1, 4) * GIB)
                .engineVersion(engine ? "20.10.24" : "")
                .features(features);
        node.start();
        return node;
    }

    /// The labels come last, so that global services have started when pending tasks can use the node.
    private void join(TestNode node, Map<String, String> labels) {
        node.join(cluster.leader(), cluster.workerToken());
        cluster.awaitState(node, "ready");
        awaitPending();
        api.nodes().change(node.id(), spec -> spec.withLabels(labels));
        workers.add(node);
    }

    private void deploy() {
        api.services()
                .create(
                        ServiceSpec.ofImage("agent", "hello")
                                .withMode(new ServiceMode.Global())
                                .changeTask(task ->
                                        task.withReservations(
                                                Resources.NONE.withMemoryBytes(GIB / 2))));
        awaitPending();
        List.of(
                        service("memory")
                                .withConstraints(List.of(IN_ZONE))
                                .changeTask(task ->
                                        task.withReservations(Resources.NONE.withMemoryBytes(GIB))),
                        service("cpus")
                                .changeTask(task ->
                                        task.withReservations(Resources.NONE.withNanoCpus(CPU))),
                        service("port")
                                .withPorts(List.of(PublishedPort.parse("80:80@host").config())),
                        // No port number: the nodes share this host's loopback address, and a
                        // task that cannot bind its port keeps restarting during the forecast.
                        service("private")
                                .withPrivatePorts(
                                        List.of(new PrivatePort("127.0.0.1", 0, 80, Protocol.TCP))),
                        attached("plain"),
                        attached("sealed"),
                        service("any"))
                .forEach(api.services()::create);
        awaitPending();
    }

    private ServiceSpec attached(String network) {
        return service(network)
                .changeTask(task ->
                        task.withNetworks(
                                List.of(
                                        new NetworkAttachmentConfig(
                                                network, List.of(), Map.of()))));
    }

    private ServiceSpec service(String name) {
        String constraint =
                pick(
                        List.of(
                                IN_ZONE,
                                "node.platform.os==linux",
                                "node.ip==127.0.0.0/8",
                                "node.platform.arch!=aarch64"));
        var placement =
                new Placement(
                        List.of(WORKER, constraint),
                        List.of(),
                        pick(List.of(0, 0, 2)),
                        List.of(new Platform(pick(List.of("", "", "amd64", "arm64")), "linux")));
        var restart = new RestartPolicy(null, Duration.ZERO, 0, null);
        return ServiceSpec.ofImage(name, "hello")
                .withReplicas(random.nextInt(1, 5))
                .changeTask(task -> task.withPlacement(placement).withRestart(restart));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /// Waits until the leader has nothing left to do, and returns the number of pending tasks by service.
    private Map<String, Long> awaitPending() {
        return Await.until(
                        "the scheduler has finished",
                        () -> cluster.store().read(ForecastAgreementTest::findPending),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static Optional<Map<String, Long>> findPending(View view) {
        if (!view.nodes().stream().allMatch(node -> node.status().state() == NodeState.READY)
                || !view.services().stream().allMatch(service -> isSettled(view, service))) {
            return Optional.empty();
        }
        var pending = new TreeMap<String, Long>();
        for (Service service : view.services()) {
            pending.put(
                    service.spec().name(),
                    view.tasksOf(service.id()).stream()
                            .filter(task -> task.nodeId() == null && !task.state().terminal())
                            .count());
        }
        return Optional.of(pending);
    }

    private static boolean isSettled(View view, Service service) {
        ServiceSpec spec = service.spec();
        List<Task> live =
                view.tasksOf(service.id()).stream()
                        .filter(task -> !task.state().terminal())
                        .toList();
        List<Node> used =
                live.stream()
                        .filter(task -> task.number() != 0)
                        .map(task -> view.node(Objects.requireNonNull(task.nodeId())).orElseThrow())
                        .toList();
        long wanted =
                spec.global()
                        ? view.nodes().stream().filter(Node::usable).count()
                        : spec.replicas();
        return live.size() == wanted
                && used.stream()
                        .allMatch(node ->
                                node.usable()
                                        && Constraints.allMatch(
                                                Constraints.parseStored(spec.constraints()), node))
                && (used.size() == wanted
                        || PlacementReport.of(view, service, Instant.EPOCH).stream()
                                .filter(fit ->
                                        !spec.global()
                                                || used.stream()
                                                        .noneMatch(node ->
                                                                node.id().equals(fit.node())))
                                .noneMatch(fit -> fit.obstacles().isEmpty()));
    }
}
