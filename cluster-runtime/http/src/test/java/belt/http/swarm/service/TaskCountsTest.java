package belt.http.swarm.service;

import static belt.model.TaskState.COMPLETE;
import static belt.model.TaskState.RUNNING;
import static org.assertj.core.api.Assertions.assertThat;

import belt.http.dto.ServiceJson;
import belt.http.testkit.StoredCluster;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.TaskState;
import belt.store.Action;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskCountsTest {
    private final StoredCluster cluster = new StoredCluster();

    private long running(ServiceId id) {
        return cluster.store()
                .read(view -> {
                    Service service = view.service(id).orElseThrow();
                    return TaskCounts.of(view, service).running();
                });
    }

    private ServiceId web() {
        String body =
                """
                {"Name":"web","TaskTemplate":{"ContainerSpec":{"Image":"x"}},"Mode":{"Replicated":{"Replicas":3}}}\
                """;
        return cluster.addService(body, RUNNING, RUNNING, RUNNING);
    }

    /// Such tasks report nothing to the cluster, which runs replacements.
    @Test
    void tasksOnNodesThatAreDownDoNotRun() {
        ServiceId web = web();
        assertThat(running(web)).isEqualTo(3);
        NodeId one = cluster.store().read(view -> view.nodes().iterator().next().id());
        var down = new Action.SetNodeDown(one, true, "heartbeat failure");
        cluster.apply(down);
        assertThat(running(web)).isEqualTo(2);
    }

    @Test
    void containersOfADeadEngineDoNotRun() {
        ServiceId web = web();
        Node one = cluster.store().read(view -> view.nodes().iterator().next());
        NodeDescription known = one.description();
        var dead =
                new NodeDescription(
                        known.hostname(),
                        known.platform(),
                        known.resources(),
                        known.engine().dead("no answer"),
                        known.tls(),
                        known.beltVersion());
        var described = new Action.DescribeNode(one.id(), dead, "10.77.1.1");
        cluster.apply(described);
        assertThat(running(web)).isEqualTo(2);
    }

    /// The final output of the `docker` command: `0/1 (1/1 completed)`, `0/0 (3/3 completed)`.
    @ParameterizedTest
    @CsvSource({
        "'{\"ReplicatedJob\":{\"MaxConcurrent\":1,\"TotalCompletions\":1}}', 1, 1",
        "'{\"GlobalJob\":{}}', 0, 3"
    })
    void jobsAreCountedAsTheDockerCommandReadsThem(String mode, long wanted, int completed) {
        String body =
                "{\"Name\":\"migrate\",\"TaskTemplate\":{\"ContainerSpec\":{\"Image\":\"x\"}},\"Mode\":"
                        + mode
                        + "}";
        ServiceId job =
                cluster.addService(
                        body, Collections.nCopies(completed, COMPLETE).toArray(TaskState[]::new));
        ServiceJson.Counts counts =
                cluster.store().read(view -> TaskCounts.of(view, view.service(job).orElseThrow()));

        assertThat(counts).isEqualTo(new ServiceJson.Counts(0, wanted, completed));
    }

    @Test
    void aServiceWithMoreTasksThanNodesIsCountedTheSame() {
        ServiceId web =
                cluster.addService(
                        """
                        {"Name":"web","TaskTemplate":{"ContainerSpec":{"Image":"x"}},"Mode":{"Replicated":{"Replicas":30}}}
                        """,
                        RUNNING,
                        RUNNING,
                        RUNNING);
        assertThat(running(web)).isEqualTo(3);

        cluster.apply(
                new Action.SetNodeDown(
                        cluster.store().read(view -> view.nodes().iterator().next().id()),
                        true,
                        ""));

        assertThat(running(web)).isEqualTo(2);
    }
}
