package belt.daemon;

import static belt.daemon.Stored.cluster;
import static belt.daemon.Stored.known;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.api.SessionMessage;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.daemon.membership.LocalState;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Availability;
import belt.model.Cluster;
import belt.model.NodeId;
import belt.model.Role;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.store.View;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A cluster that continues from a backup.
class RestoreTest {
    @AutoClose private final TestCluster cluster = TestCluster.builder().start();
    private final TestNode one = cluster.add();

    @Test
    void aClusterContinuesFromItsBackupOnAnotherMachine() {
        one.init();
        TestNode two = cluster.addWorker();
        Await.until("its report", () -> one.api().volumes().reported().containsKey(two.id()));
        byte[] backup = one.api().cluster().backup();
        Cluster before = cluster(one);
        two.stop();
        one.stop();

        TestNode three = cluster.add();
        three.api().cluster().restore(backup, false);
        assertThat(three.api().volumes().reported()).doesNotContainKey(two.id());

        assertThat(three.membership().identity().get().clusterId()).isEqualTo(before.id().value());
        assertThat(known(three, one.id()).role()).isEqualTo(Role.WORKER);
        assertThat(known(three, two.id()).description().hostname()).isEqualTo("node2");
        assertThat(three.manager().directory().managers())
                .extracting(SessionMessage.ManagerAddress::nodeId)
                .containsExactly(new NodeId(three.id()));
        cluster.add().join(three, before.managerToken());
        Await.until(
                "the old token makes a manager", () -> three.manager().raft().peers().size() == 1);

        three.restart();
        Await.until("it has kept the cluster", () -> three.membership().manager().isPresent());
    }

    @Test
    void damagedBackupsAndMembersAreLeftAlone() {
        assertThatThrownBy(() -> one.membership().entry().restore(new byte[] {1, 2, 3}, false))
                .isInstanceOf(BeltException.class);
        assertThat(one.membership().state()).isEqualTo(LocalState.INACTIVE);

        one.init();
        String id = one.id();
        assertThatThrownBy(one::init).hasMessageContaining("already part of a swarm");
        assertThat(one.id()).isEqualTo(id);
        assertThat(one.manager().raft().isLeader()).isTrue();
    }

    @Test
    void aTrialRunsRestoredJobsAndTheAutoscalerOnlyWhenAsked() {
        one.init();
        one.api().nodes().change(one.id(), spec -> spec.withAvailability(Availability.PAUSE));
        for (String job : List.of("migrate", "report")) {
            one.api()
                    .services()
                    .create(
                            ServiceSpec.ofImage(job, "hello")
                                    .withMode(new ServiceMode.ReplicatedJob(1, 1)));
        }
        one.api().services().create(ServiceSpec.ofImage("belt-autoscale", "hello"));
        one.api().services().create(ServiceSpec.ofImage("web", "hello"));
        TestNode trial = cluster.add();
        trial.api().cluster().restore(one.api().cluster().backup(), true);
        ClusterClient api = trial.api();

        api.services().change("report", ServiceSpec::forceUpdated);
        Await.until(
                "the service and the forced run start",
                () -> withTasks(api).containsAll(List.of("web", "report")));
        assertThat(withTasks(api)).containsExactlyInAnyOrder("web", "report");
        assertThat(api.cluster().findTrial().orElseThrow().suspended())
                .containsExactly("belt-autoscale", "migrate");
        assertThat(one.api().cluster().findTrial()).isEmpty();

        String incarnation = incarnation(trial);
        api.cluster().endTrial();
        Await.until("all have tasks", () -> withTasks(api).size() == 4);
        assertThat(api.cluster().findTrial()).isEmpty();
        assertThat(incarnation(trial)).isEqualTo(incarnation);

        TestNode recovered = cluster.add();
        recovered.api().cluster().restore(api.cluster().backup(), false);
        assertThat(recovered.api().cluster().findTrial()).isEmpty();
        assertThat(incarnation(recovered)).isNotEqualTo(incarnation);
    }

    private static String incarnation(TestNode node) {
        return node.manager().store().read(View::restore).orElseThrow().incarnation();
    }

    private static List<String> withTasks(ClusterClient api) {
        return api.services().list().stream()
                .filter(each -> !api.tasks().list(Map.of("service", List.of(each.id()))).isEmpty())
                .map(ServiceSummary::name)
                .toList();
    }
}
