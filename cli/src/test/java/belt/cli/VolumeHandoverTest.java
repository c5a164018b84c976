package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.hosts.ChangeGate.Change;
import belt.client.TaskSummary;
import belt.spec.ApiError;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// How `belt volume move` changes the claims of a task with two volumes, in a real cluster.
@ExtendWith(SharedCluster.Resolver.class)
class VolumeHandoverTest {
    private static final String MOVE = "volume move --no-copy --accept-risk data-loss ";

    /// The first two requests take and confirm the hold.
    private static final Change COMMIT = new Change("POST /belt/v1/claims", 3);

    @Test
    void claimsMoveTogetherOrNotAtAll(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String first = cluster.workers().getFirst();
            String second = cluster.workers().getLast();
            cluster.belt(
                    "service create -d --name db --update-monitor 1ms --label belt.claims= --mount src=data,dst=/data --mount src=log,dst=/log hello");
            cluster.belt(MOVE + "data " + first);
            cluster.belt(MOVE + "log " + first);
            assertOn(cluster, first);

            cluster.belt(MOVE + "data " + second);
            assertOn(cluster, second);
            assertThat(cluster.api().tasks().list(Map.of("service", List.of("db"))))
                    .filteredOn(TaskSummary::running)
                    .extracting(TaskSummary::nodeId)
                    .containsExactly(cluster.node(second).id());

            aLapsedHoldPreventsTheCommit(cluster, second, first);
            aCommitWithoutAResponseSucceeds(cluster, first);

            cluster.api().services().remove("db");
            cluster.await("the end of db", () -> cluster.api().services().find("db").isEmpty());
            cluster.api().volumes().claims().forEach(cluster.api().volumes()::removeClaim);
        });
    }

    private static void aLapsedHoldPreventsTheCommit(
            HostedCluster cluster, String from, String to) {
        cluster.gate().reset();
        cluster.gate().at(COMMIT, () -> releaseOn(cluster, from));
        BeltRun run = cluster.operator();
        assertThat(run.run(HostedCluster.words(MOVE + "data " + to))).isNotZero();
        assertThat(run.err).contains("its hold has expired");
        assertOn(cluster, from);
    }

    private static void aCommitWithoutAResponseSucceeds(HostedCluster cluster, String to) {
        var lost = new AtomicBoolean();
        cluster.gate().reset();
        cluster.gate()
                .at(
                        COMMIT,
                        () -> {
                            releaseOn(cluster, to);
                            lost.set(true);
                            throw ApiError.unavailable("the outcome is unknown");
                        });
        cluster.belt(MOVE + "data " + to);
        assertThat(lost).isTrue();
        assertOn(cluster, to);
    }

    private static void releaseOn(HostedCluster cluster, String node) {
        cluster.api()
                .volumes()
                .claims()
                .forEach(claim ->
                        cluster.api().volumes().putClaim(claim, cluster.node(node), false));
    }

    private static void assertOn(HostedCluster cluster, String node) {
        assertThat(cluster.api().volumes().claims())
                .hasSize(2)
                .allMatch(claim -> claim.hostname().equals(node) && !claim.moving());
    }
}
