package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.testkit.Await;
import belt.model.state.GroupStatus;
import belt.operations.machines.machine.StoredGroups;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// belt's bookkeeping must not make other clients' cluster updates fail with a version conflict.
class ClusterVersionTest {
    private static long version(HostedCluster cluster) {
        return cluster.api().cluster().inspect().version();
    }

    @Test
    void staysTheSameDuringADrainAndFiveIdleMinutesOfAutoscaling() throws Exception {
        try (HostedCluster cluster = HostedCluster.startAlone()) {
            cluster.belt("create 1gb worker1 --driver booting --join worker");
            cluster.belt(
                    "service create -d --name web --replicas 2 --restart-delay 0s example/web");
            cluster.await("two tasks", () -> cluster.tasks().size() == 2);
            cluster.storePool(0, 2);
            long before = version(cluster);

            cluster.belt("node drain worker1");
            assertThat(cluster.api().drains().list())
                    .anyMatch(each -> each.value().command().contains("drain"));
            assertThat(version(cluster)).as("after the drain").isEqualTo(before);

            autoscale(cluster, Duration.ofMinutes(5));
            assertThat(version(cluster)).as("after autoscaling").isEqualTo(before);
        }
    }

    /// Advances the autoscaler's clock from one stored heartbeat to the next.
    private static void autoscale(HostedCluster cluster, Duration time)
            throws InterruptedException {
        Instant start = Instant.now();
        var now = new AtomicReference<>(start);
        BeltRun controller = cluster.operator();
        controller.clock = now::get;
        Thread running = Thread.ofPlatform().start(() -> controller.run("cluster", "autoscale"));
        try {
            for (Instant at = start;
                    !at.isAfter(start.plus(time));
                    at = at.plus(GroupStatus.BEAT)) {
                now.set(at);
                Await.until(
                        "a heartbeat",
                        () -> StoredGroups.of(cluster.api()).status().seen(),
                        at::equals);
            }
        } finally {
            running.interrupt();
            running.join();
        }
    }
}
