package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage;
import belt.control.Specs;
import belt.control.ops.HandoverOps;
import belt.core.ClaimLabel;
import belt.model.Availability;
import belt.model.ClusterRestore;
import belt.model.Dialect;
import belt.model.Node;
import belt.model.NodeCondition;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.overlay.table.NetworkTable;
import belt.store.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tasks on a down node, as the other nodes see them.
class StrandedTasksTest extends FedNodes {
    private NodeId node(int index) {
        return List.copyOf(told.keySet()).get(index);
    }

    private List<String> serving() {
        cluster.pass(Duration.ofSeconds(10));
        turn();
        NetworkTable table = table(cluster.node(node(3)));
        assertThat(sets(table.all())).isEqualTo(sets(anew(node(3))));
        return table.endpoints("n-ingress").stream()
                .filter(NetworkMessage.Endpoint::serving)
                .map(each -> each.key().id())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPinnedTaskKeepsServingAndIsNotRestarted(boolean global) {
        ServiceSpec spec = service("web", 1, 8080).withConstraints(List.of("node.hostname==n0"));
        ServiceId web = create(global ? spec.withMode(new ServiceMode.Global()) : spec);
        List<String> before = serving();
        cluster.down(node(0));
        assertThat(serving()).hasSize(1).isEqualTo(before);
        cluster.stopLeading();
        cluster.lead();
        assertThat(serving()).isEqualTo(before);
        cluster.up(node(0));
        assertThat(serving()).isEqualTo(before);
        assertThat(cluster.tasks(web)).hasSize(1);
    }

    @Test
    void anOutdatedNodeIsNoPlaceToMoveTo() {
        cluster.join(Specs.outdated(Specs.node("old")));
        List<String> others =
                List.of("node.hostname!=n1", "node.hostname!=n2", "node.hostname!=n3");
        ServiceId web = create(service("web", 1, 8080).withConstraints(others));
        List<String> before = serving();
        cluster.down(node(0));
        assertThat(serving()).hasSize(1).isEqualTo(before);
        assertThat(cluster.tasks(web)).hasSize(1);
    }

    @Test
    void aPinnedJobIsNotRunAgainBecauseItsNodeWasSilent() {
        ServiceId job =
                create(
                        service("import", 1, 8080)
                                .withMode(new ServiceMode.ReplicatedJob(1, 1))
                                .withConstraints(List.of("node.hostname==n0")));
        serving();
        cluster.down(node(0));
        serving();
        cluster.up(node(0));
        serving();
        assertThat(cluster.tasks(job))
                .singleElement()
                .matches(task ->
                        task.state() == TaskState.RUNNING && task.desired() == TaskState.RUNNING);
    }

    @Test
    void aNodeThatImpairsTrafficIsTheLastResort() {
        ServiceId web =
                create(
                        service("web", 2, 8080)
                                .withConstraints(
                                        List.of("node.hostname!=n2", "node.hostname!=n3")));
        assertThat(serving()).hasSize(2);
        cluster.conditions(node(0), NodeCondition.Kind.STORAGE, NodeCondition.Kind.ENGINE);
        assertThat(serving()).hasSize(2);
        cluster.conditions(node(0), NodeCondition.Kind.NETWORK_STATE);
        assertThat(serving())
                .containsExactlyElementsOf(
                        cluster.running(web).stream()
                                .filter(task -> node(1).equals(task.nodeId()))
                                .map(task -> task.id().value())
                                .toList());
        cluster.conditions(node(1), NodeCondition.Kind.CONNECTIONS);
        assertThat(serving()).hasSize(2);
        cluster.conditions(node(0));
        assertThat(serving()).hasSize(1);
        cluster.conditions(node(1));
        assertThat(serving()).hasSize(2);
        assertThat(cluster.tasks(web)).hasSize(2);
    }

    @Test
    void theJobOfAProjectIsNotRunAgainOnAnotherNode() {
        ServiceId job =
                create(
                        service("migrate", 1, 8080)
                                .withMode(new ServiceMode.ReplicatedJob(1, 1))
                                .withDialect(Dialect.COMPOSE));
        serving();
        NodeId silent = Objects.requireNonNull(cluster.tasks(job).getFirst().nodeId());
        cluster.down(silent);
        serving();
        assertThat(cluster.tasks(job))
                .singleElement()
                .matches(task -> task.desired() == TaskState.RUNNING);

        cluster.availability(silent, Availability.DRAIN);
        serving();
        assertThat(cluster.tasks(job))
                .anyMatch(
                        task -> task.state() == TaskState.RUNNING && !silent.equals(task.nodeId()));
    }

    @Test
    void aReplacedTaskNeverServesAgain() {
        cluster.down(node(1));
        create(
                service("web", 1, 8080)
                        .withConstraints(List.of("node.hostname!=n2", "node.hostname!=n3")));
        List<String> first = serving();
        cluster.down(node(0));
        assertThat(serving()).isEqualTo(first);
        cluster.up(node(1));
        List<String> second = serving();
        assertThat(second).hasSize(1).isNotEqualTo(first);
        cluster.down(node(1));
        assertThat(serving()).isEqualTo(second);
    }

    @Test
    void aTaskWithAClaimIsTheLastResortUntilItsVolumeMoves() {
        for (int slot = 1; slot <= 2; slot++) {
            cluster.propose(
                    new Action.PutClaim(
                            VolumeClaim.of("data" + slot, cluster.node(node(slot))), 0));
        }
        create(service("db", 2, 8080).withLabel(ClaimLabel.NAME, "data{{.Task.Slot}}"));
        assertThat(serving()).hasSize(2);
        cluster.down(node(1));
        List<String> second = serving();
        assertThat(second).hasSize(1);
        cluster.down(node(2));
        assertThat(serving()).hasSize(2);
        cluster.up(node(2));
        assertThat(serving()).isEqualTo(second);
        cluster.down(node(2));
        Node target = cluster.join(Specs.upToDate(Specs.node("target")));
        var part = new VolumeHandover.Part("data1", null, null, node(1), "", "");
        new HandoverOps(cluster.store, cluster.log, cluster.clock)
                .submit(new HandoverRequest("move", target.id(), List.of(part), Map.of(), true));
        assertThat(serving()).isEqualTo(second);
    }

    @Test
    void scalingDownRemovesTheStrandedTaskFirst() {
        for (int slot = 1; slot <= 2; slot++) {
            cluster.propose(
                    new Action.PutClaim(
                            VolumeClaim.of("data" + slot, cluster.node(node(slot))), 0));
        }
        ServiceId db =
                create(service("db", 2, 8080).withLabel(ClaimLabel.NAME, "data{{.Task.Slot}}"));
        assertThat(serving()).hasSize(2);
        cluster.down(node(1));
        List<String> healthy = serving();
        cluster.scale(db, 1);
        assertThat(serving()).hasSize(1).isEqualTo(healthy);
    }

    @Test
    void aTrialRestoreDoesNotUseTheTasksOfTheOriginal() {
        create(service("db", 1, 8080).withConstraints(List.of("node.hostname==n0")));
        assertThat(serving()).hasSize(1);
        cluster.propose(
                new Action.PutResource(
                        ClusterRestore.KIND.encode(
                                ClusterRestore.NAME, ClusterRestore.of(List.of(), true)),
                        Action.ANY_VERSION));
        cluster.down(node(0));
        assertThat(serving()).isEmpty();
    }

    @Test
    void aNodeThatShutsDownGetsNoTraffic() {
        create(service("web", 1, 8080).withConstraints(List.of("node.hostname==n0")));
        assertThat(serving()).hasSize(1);

        cluster.announceShutdown(node(0), true);
        assertThat(serving()).isEmpty();
        cluster.down(node(0));
        assertThat(serving()).isEmpty();

        cluster.up(node(0));
        cluster.announceShutdown(node(0), false);
        assertThat(serving()).hasSize(1);
    }
}
