package belt.cli;

import static belt.cli.Interruption.CTRL_C;
import static belt.cli.Interruption.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.Scenario.Attempt;
import belt.cli.hosts.ChangeGate.Change;
import belt.cli.hosts.Host;
import belt.client.ClusterClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/// `belt manager upgrade` in a real cluster.
@ExtendWith(SharedCluster.Resolver.class)
@Tag("full")
class ManagerUpgradeTest {
    private static final Scenario ALL =
            new Scenario(cluster -> {
                cluster.deploy("");
                Map<String, String> tasks = cluster.tasks();
                List<String> managers = cluster.managers();
                String version = cluster.release();
                return new Attempt(
                        "manager upgrade",
                        "all",
                        () -> {
                            assertThat(cluster.managers()).isEqualTo(managers);
                            assertThat(cluster.versions(managers)).containsOnly(version);
                            assertThat(cluster.versions(cluster.workers())).doesNotContain(version);
                            assertThat(cluster.tasks()).isEqualTo(tasks);
                        });
            });

    private static final Scenario LARGER_LEADER =
            new Scenario(cluster -> {
                String leader = cluster.leader();
                String size = size(cluster, leader).equals("2gb") ? "4gb" : "2gb";
                String version = cluster.release();
                return new Attempt(
                        "manager upgrade --size " + size + " " + leader + Scenario.COST,
                        leader,
                        () -> {
                            assertThat(cluster.managers()).contains(leader);
                            assertThat(size(cluster, leader)).isEqualTo(size);
                            assertThat(cluster.api(leader).ping().version()).isEqualTo(version);
                        });
            });

    private static final Scenario WHOLE_CLUSTER =
            new Scenario(cluster -> {
                cluster.deploy("");
                Map<String, String> tasks = cluster.tasks();
                List<String> managers = cluster.managers();
                String version = cluster.release();
                return new Attempt(
                        "upgrade",
                        "all",
                        () -> {
                            assertThat(cluster.managers()).isEqualTo(managers);
                            assertThat(cluster.versions(managers)).containsOnly(version);
                            assertThat(cluster.versions(cluster.workers())).containsOnly(version);
                            assertThat(cluster.tasks()).isEqualTo(tasks);
                        });
            });

    @Test
    void beltUpgradeContinuesWithADemotedManagerAndEndsWithTheWorkers(SharedCluster shared)
            throws Throwable {
        shared.use(cluster ->
                WHOLE_CLUSTER.run(cluster, KILL, new Change("POST /nodes/ID/update", 2)));
    }

    @Test
    void aRequestThatAFormerManagerRefusesGoesToAnother(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String worker = cluster.workers().getFirst();
            ClusterClient client = cluster.api(worker).orElse(cluster::api);
            assertThat(client.nodes().list()).hasSize(5);
            assertThat(client.ping().manager()).isFalse();
        });
    }

    @Test
    void managersThatHaveNotLearnedOfTheirDemotionAreNotAskedAgain(SharedCluster shared)
            throws Throwable {
        shared.use(cluster -> {
            cluster.gate().demoteUnnoticed(2);
            assertThat(cluster.belt("service ls").err)
                    .contains("is not available as a manager: using");
            cluster.gate().reset();
        });
    }

    private static String size(HostedCluster cluster, String machine) {
        return cluster.belt("ls " + machine + " -o template={{size}}").out.strip();
    }

    @Test
    void allGetTheNewVersionAndNoTaskMoves(SharedCluster shared) throws Throwable {
        // the second manager is demoted
        shared.use(cluster -> ALL.run(cluster, CTRL_C, new Change("POST /nodes/ID/update", 8)));
    }

    @Test
    void itGoesOnWithAMachineThatWasLeftStopped(SharedCluster shared) throws Throwable {
        shared.use(cluster -> LARGER_LEADER.run(cluster, KILL, new Change("NODE: resize", 1)));
    }

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> allAtEveryStep(SharedCluster shared) throws Throwable {
        return ALL.sweep(shared, KILL);
    }

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> aLargerLeaderAtEveryStep(SharedCluster shared) throws Throwable {
        return LARGER_LEADER.sweep(shared, KILL, CTRL_C);
    }

    @Test
    void aManagerThatStaysAWorkerIsNamedWithTheWholeCommand(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String name = cluster.follower();
            String line = "manager upgrade --version " + cluster.release() + " " + name;
            cluster.gate().at(new Change(name + ": link beltd", 1), cluster.host(name)::switchOff);
            assertThat(cluster.belt(7, line + " --timeout 1s").err)
                    .contains(
                            name
                                    + " is a worker for now: belt "
                                    + line
                                    + " makes it a manager again");
            assertThat(cluster.workers()).contains(name);
            assertThat(cluster.belt("node ls").err)
                    .contains("no longer running, resume it with: belt " + line);

            cluster.host(name).switchOn();
            cluster.belt(line);
            cluster.assertWhole();
        });
    }

    @Test
    void aManagerOutOfReachIsNotDemoted(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String name = cluster.follower();
            cluster.host(name).acceptLogins(false);
            assertThat(cluster.belt(7, "manager upgrade " + name).err)
                    .contains(name + " (admin@" + cluster.host(name).address())
                    .doesNotContain("worker for now");
            assertThat(cluster.gate().changes()).isEmpty();
            cluster.host(name).acceptLogins(true);
            cluster.assertWhole();
        });
    }

    @Test
    void aVersionThatDoesNotStartEndsTheUpgradeWithAllManagersBack(SharedCluster shared)
            throws Throwable {
        shared.use(cluster -> {
            List<String> managers = cluster.managers();
            List<String> versions = cluster.versions(managers);
            cluster.release(Host.BROKEN_VERSION);

            assertThat(cluster.belt(1, "manager upgrade --version " + Host.BROKEN_VERSION).err)
                    .contains("rolled back to beltd");
            assertThat(cluster.gate().changes())
                    .filteredOn(each -> each.what().endsWith("unpack the bundle"))
                    .hasSize(1);
            assertThat(cluster.managers()).isEqualTo(managers);
            assertThat(cluster.versions(managers)).isEqualTo(versions);
            cluster.assertWhole();
        });
    }
}
