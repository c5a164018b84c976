package belt.cli;

import static belt.cli.Interruption.CTRL_C;
import static belt.cli.Interruption.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.Scenario.Attempt;
import belt.cli.hosts.ChangeGate.Change;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/// `belt node replace` in a real cluster.
@ExtendWith(SharedCluster.Resolver.class)
@Tag("slow")
class NodeReplaceTest {
    private static final Scenario WORKER = of(cluster -> cluster.workers().getFirst(), false);
    private static final Scenario LEADER = of(HostedCluster::leader, true);

    private static Scenario of(Function<HostedCluster, String> choice, boolean manager) {
        return new Scenario(cluster -> {
            cluster.deploy("");
            String old = choice.apply(cluster);
            String next = cluster.spare();
            cluster.belt("node update --label-add rack=of-" + old + " " + old);
            return new Attempt(
                    "node replace " + old + " " + next,
                    old,
                    () -> {
                        assertThat(cluster.spare()).isEqualTo(old);
                        assertThat(cluster.api(old).ping().membership()).isEqualTo("inactive");
                        assertThat(cluster.host(old).tasks()).isZero();
                        assertThat(cluster.node(next).manager()).isEqualTo(manager);
                        assertThat(cluster.labels(next)).containsEntry("rack", "of-" + old);
                        assertThat(cluster.labels(next).get("belt.replaced")).contains(old);
                        cluster.await("five tasks", () -> cluster.tasks().size() == 5);
                    });
        });
    }

    @Test
    void itGoesOnWithANodeThatHasOnlyJoined(SharedCluster shared) throws Throwable {
        shared.use(cluster -> LEADER.run(cluster, KILL, new Change("POST /swarm/join", 1)));
    }

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> aWorkerAtEveryStep(SharedCluster shared) throws Throwable {
        return WORKER.sweep(shared, KILL, CTRL_C);
    }

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> theLeaderAtEveryStep(SharedCluster shared) throws Throwable {
        return LEADER.sweep(shared, KILL, CTRL_C);
    }

    @Test
    void itGoesOnAfterTheOldNodeHasLeftAndThenChangesNothing(SharedCluster shared)
            throws Throwable {
        shared.use(cluster -> {
            String old = cluster.workers().getFirst();
            String next = cluster.spare();
            String line = "node replace " + old + " " + next;
            KILL.cut(cluster, line, new Change("DELETE /nodes/ID", 1));

            assertThat(cluster.belt(line + " --plan").out)
                    .isEqualTo("= node " + next + "  has the place of " + old + "\n");
            assertThat(cluster.belt(line).err)
                    .contains("next: belt rm " + old)
                    .doesNotContain("belt up");
            assertThat(cluster.gate().changes())
                    .extracting(Change::what)
                    .containsExactly("POST /swarm/leave", "POST /nodes/ID/update");
            cluster.assertWhole();

            cluster.gate().reset();
            cluster.belt(line);
            assertThat(cluster.gate().changes()).isEmpty();
            assertThat(cluster.belt(5, "node replace nod3 " + next).err).contains("belt node ls");
        });
    }

    @Test
    void aNodeThatServesTakesNoPlaceUnlessItHasJoinedForThat(SharedCluster shared)
            throws Throwable {
        shared.use(cluster -> {
            String old = cluster.workers().getFirst();
            String next = cluster.spare();
            cluster.belt(6, "node replace --plan " + old + " " + cluster.follower());

            String line = "node replace " + old + " " + next;
            String again = CTRL_C.cut(cluster, line, new Change("POST /swarm/join", 1));
            cluster.await(next, () -> cluster.workers().contains(next));
            assertThat(cluster.belt(line + " --plan").out)
                    .contains("+ node " + next + "  joins as a worker");
            cluster.belt(again);
            cluster.assertWhole();
        });
    }

    @Test
    void aServiceThatCanRunNowhereElseIsNotStopped(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String worker = cluster.workers().getFirst();
            cluster.deploy("--constraint node.hostname==" + worker);
            Map<String, String> tasks = cluster.tasks();
            cluster.gate().reset();

            assertThat(cluster.belt(6, "node replace " + worker + " " + cluster.spare()).err)
                    .contains("service web cannot run on any other node", "--constraint-rm");
            assertThat(cluster.belt(10, "node upgrade --reboot " + worker).err)
                    .contains("belt node update --availability drain " + worker);
            assertThat(cluster.gate().changes()).isEmpty();
            assertThat(cluster.tasks()).isEqualTo(tasks);
            cluster.belt("service rm web");
            cluster.assertWhole();
        });
    }
}
