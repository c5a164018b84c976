package belt.control.scale;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.Message;
import belt.api.TaskMessage;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.dispatcher.NodeLink;
import belt.control.loop.LoopDriver;
import belt.control.loop.Outbox;
import belt.control.ops.ServiceOps;
import belt.model.FailureAction;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.UpdateConfig;
import belt.model.UpdateOrder;
import belt.model.Usage;
import belt.model.scale.Autoscale;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The loop among the others, with nodes whose tasks share a load.
class AutoscalerTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SteppedCluster cluster = new SteppedCluster();
    private final ServiceOps services =
            new ServiceOps(cluster.store, cluster.log, (_, _, _) -> List.of(), cluster.clock);
    private final UsageSurveys surveys = new UsageSurveys(cluster.store);
    private final Map<ServiceId, String> states = new HashMap<>();
    private final List<NodeId> asked = new ArrayList<>();
    private LoopDriver scaler = newScaler();

    /// Of all tasks together, in processors.
    private double load;

    private LoopDriver newScaler() {
        var outbox = new Outbox(cluster.log);
        return new LoopDriver(
                new Autoscaler(outbox, cluster.clock, surveys, states),
                outbox,
                cluster.store,
                cluster.clock);
    }

    private final class Link implements NodeLink {
        private final NodeId node;

        Link(NodeId node) {
            this.node = node;
        }

        @Override
        public NodeId nodeId() {
            return node;
        }

        @Override
        public String remoteAddress() {
            return "";
        }

        @Override
        public void send(Message message) {
            var request = (TaskMessage.MeasureUsage) message;
            asked.add(node);
            surveys.received(
                    node,
                    new TaskMessage.UsageReport(
                            request.number(),
                            request.services().stream().map(this::usage).toList()));
        }

        private Usage usage(ServiceId service) {
            List<Task> all = cluster.running(service);
            long own = all.stream().filter(task -> node.equals(task.nodeId())).count();
            return new Usage(
                    service, null, own, (long) (load * 1e9 * own / Math.max(1, all.size())), 0);
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void twoNodes() {
        for (Node node : List.of(Specs.node("node1"), Specs.node("node2"))) {
            cluster.join(node);
            surveys.connected(new Link(node.id()));
        }
        cluster.lead();
        cluster.settle();
    }

    private static ServiceSpec web(String image, long replicas, @Nullable UpdateConfig update) {
        return new ServiceSpec(
                "web",
                Map.of(Autoscale.PREFIX + "max", "6", Autoscale.PREFIX + "cpus", "1"),
                Specs.task(image),
                new ServiceMode.Replicated(replicas),
                update,
                null,
                null);
    }

    private void pass(Duration time) throws InterruptedException {
        for (long second = 0; second < time.toSeconds(); second += 2) {
            cluster.pass(Duration.ofSeconds(2));
            scaler.step(Duration.ZERO);
            cluster.settle();
        }
    }

    private long replicas(ServiceId id) {
        return cluster.service(id).spec().replicas();
    }

    private void update(ServiceId id, ServiceSpec spec) {
        services.update(id, cluster.service(id).meta().version(), spec);
    }

    @Test
    void onlyNodesWithTasksOfAScaledServiceAreAsked() throws InterruptedException {
        services.create(Specs.global("agent"));
        pass(MINUTE);
        assertThat(asked).isEmpty();
        assertThat(scaler.due()).isNull();
        ServiceId id = services.create(web("hello", 1, null));
        pass(MINUTE);
        assertThat(asked).containsOnly(cluster.running(id).getFirst().nodeId());
        services.remove(id);
        pass(MINUTE);
        assertThat(scaler.due()).isNull();
        assertThat(states).isEmpty();
    }

    @Test
    void scalingKeepsTasksAndThePreviousSpecAndARollbackKeepsTheReplicas()
            throws InterruptedException {
        ServiceId id = services.create(web("hello", 1, null));
        update(id, web("hello:2", 1, null));
        pass(MINUTE);
        Task first = cluster.running(id).getFirst();
        load = 4;
        pass(MINUTE.multipliedBy(2));
        assertThat(cluster.running(id)).hasSize(4).contains(first);
        assertThat(cluster.service(id).previousSpec()).isEqualTo(web("hello", 1, null));
        services.rollback(id, cluster.service(id).meta().version());
        assertThat(cluster.service(id).spec()).isEqualTo(web("hello", 4, null));
    }

    @Test
    void aFailedUpdateRollsBackWithThePresentReplicas() throws InterruptedException {
        ServiceId id = services.create(web("hello", 1, null));
        cluster.settle();
        cluster.crashingImages.add("broken");
        update(
                id,
                web("broken", 3, Specs.update(1, UpdateOrder.STOP_FIRST, FailureAction.ROLLBACK)));
        pass(MINUTE);
        assertThat(cluster.service(id).spec()).isEqualTo(web("hello", 3, null));
    }

    @Test
    void aPausedUpdateHoldsTheReplicas() throws InterruptedException {
        ServiceId id = services.create(web("hello", 2, null));
        cluster.settle();
        cluster.crashingImages.add("broken");
        update(id, web("broken", 2, Specs.update(1, UpdateOrder.STOP_FIRST, FailureAction.PAUSE)));
        load = 6;
        pass(MINUTE.multipliedBy(2));
        assertThat(replicas(id)).isEqualTo(2);
        assertThat(states.get(id)).contains("update is paused");
    }

    @Test
    void aNewLeaderWaitsInFullBeforeItShrinks() throws InterruptedException {
        ServiceId id = services.create(web("hello", 5, null));
        pass(MINUTE.multipliedBy(4));
        scaler.close();
        scaler = newScaler();
        pass(MINUTE.multipliedBy(4));
        assertThat(replicas(id)).isEqualTo(5);
        pass(MINUTE.multipliedBy(2));
        assertThat(cluster.running(id)).hasSize(1);
    }

    @Test
    void aNumberByHandIsBoundedAndNoneStaysNone() throws InterruptedException {
        ServiceId id = services.create(web("hello", 50, null));
        assertThat(replicas(id)).isEqualTo(6);
        update(id, web("hello", 0, null));
        pass(MINUTE);
        assertThat(replicas(id)).isZero();
        assertThat(states.get(id)).contains("stays at 0");
    }

    @Test
    void aNodeIsHeardOnceAndOnlyAboutWhatItWasAsked() {
        ServiceId id = services.create(web("hello", 1, null));
        cluster.settle();
        NodeId node = Objects.requireNonNull(cluster.running(id).getFirst().nodeId());
        var numbers = new ArrayList<Long>();
        surveys.connected(
                new NodeLink() {
                    @Override
                    public NodeId nodeId() {
                        return node;
                    }

                    @Override
                    public String remoteAddress() {
                        return "";
                    }

                    @Override
                    public void send(Message message) {
                        numbers.add(((TaskMessage.MeasureUsage) message).number());
                    }

                    @Override
                    public void close() {}
                });
        UsageSurveys.Survey survey = surveys.begin(List.of(id), MINUTE, Duration.ZERO, false);
        var honest = new Usage(id, null, 1, 5, 5);
        var report =
                new TaskMessage.UsageReport(
                        numbers.getFirst(),
                        List.of(
                                new Usage(id, null, 1, -1, 0),
                                honest,
                                honest,
                                new Usage(new ServiceId("other"), null, 1, 5, 5)));
        surveys.received(new NodeId("stranger"), report);
        surveys.received(node, report);
        surveys.received(node, report);
        assertThat(survey.end()).containsExactly(honest);
    }
}
