package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.TaskMessage;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.core.Secret;
import belt.core.codec.RecordCodec;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.LogDriver;
import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.store.Action;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SessionTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private Session session;

    @BeforeEach
    void oneNodeWithAService() {
        Node node = cluster.join(Specs.node("node1"));
        cluster.lead();
        cluster.settle();
        session = new Session(new FakeLink(node.id(), _ -> {}));
    }

    /// The specs that are sent to the node with one more task.
    private List<ServiceSpec> sentWith(Task task) {
        cluster.store.read(view -> {
            session.assign(task, view);
            return task;
        });
        return Objects.requireNonNull(session.takeNews()).specs().stream()
                .map(TaskMessage.SpecDelivery::spec)
                .toList();
    }

    private List<Task> placedTasks(ServiceId service) {
        cluster.settle();
        return cluster.tasks(service);
    }

    @Test
    void aSpecIsSentAgainWhenItsCredentialsChanged() {
        ServiceId web = cluster.create(Specs.replicated("web", 3));
        List<Task> tasks = placedTasks(web);
        assertThat(sentWith(tasks.get(0))).hasSize(1);
        assertThat(sentWith(tasks.get(1))).isEmpty();
        Service before = cluster.service(web);
        Secret auth = Secret.of("e30=");
        cluster.propose(
                new Action.PutService(before.withRegistryAuth(auth), before.meta().version()));
        assertThat(cluster.service(web).specVersion()).isEqualTo(before.specVersion());
        assertThat(sentWith(tasks.get(2))).containsExactly(before.spec().withRegistryAuth(auth));
    }

    @Test
    void newTasksGetTheClustersLogDriverUnlessTheServiceNamesOne() {
        var journald = new LogDriver("journald", Map.of());
        var own = new LogDriver("json-file", Map.of("max-size", "1m"));
        ServiceId web = cluster.create(Specs.replicated("web", 3));
        ServiceId api =
                cluster.create(
                        Specs.withTask(Specs.replicated("api", 1), t -> t.withLogDriver(own)));
        List<Task> tasks = placedTasks(web);
        assertThat(sentWith(tasks.get(0)).getFirst().task().logDriver()).isNull();
        Cluster empty = RecordCodec.of(Cluster.class).decode(new byte[0]);
        cluster.propose(new Action.PutCluster(empty.withSpec(logging(journald)), 0));
        assertThat(sentWith(tasks.get(1)).getFirst().task().logDriver()).isEqualTo(journald);
        assertThat(sentWith(tasks.get(2))).isEmpty();
        assertThat(sentWith(cluster.tasks(api).getFirst()).getFirst().task().logDriver())
                .isEqualTo(own);
    }

    private static ClusterSpec logging(LogDriver driver) {
        return ClusterSpec.DEFAULT.withTaskLogDriver(driver);
    }
}
