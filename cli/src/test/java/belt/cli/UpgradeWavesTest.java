package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.hosts.ChangeGate.Change;
import belt.cli.hosts.Host;
import belt.model.Availability;
import belt.model.NodeCondition;
import belt.model.NodeState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The waves of `belt upgrade` in a cluster of one manager and four workers.
@Tag("full")
class UpgradeWavesTest {
    @AutoClose private static HostedCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = HostedCluster.start(5, "swarm join node1 'node[2:5]'");
    }

    @BeforeEach
    void reset() {
        cluster.gate().reset();
    }

    private static List<String> changes(String ending) {
        return cluster.gate().changes().stream()
                .map(Change::what)
                .filter(each -> each.endsWith(ending))
                .toList();
    }

    @Test
    void aDaemonThatCannotStartReachesOnlyTheCanary() {
        List<String> versions = cluster.versions(cluster.workers());
        cluster.release(Host.BROKEN_VERSION);
        String line = "node upgrade --version " + Host.BROKEN_VERSION;

        assertThat(cluster.belt(1, line).err).contains("rolled back", "3 machines left untouched");
        assertThat(changes("unpack the bundle")).hasSize(1);

        cluster.belt(1, line + " --reboot --max-fail 1");
        assertThat(changes(": stop")).hasSize(2);
        assertThat(cluster.versions(cluster.workers())).isEqualTo(versions);
    }

    @Test
    void aPlanDoesNotCallNodesUpToDateFromOldPackageLists() {
        cluster.belt("node upgrade --system");
        var plan = cluster.belt("node upgrade --system --plan");
        assertThat(plan.out + plan.err)
                .contains("were not refreshed")
                .doesNotContain("is up to date");
        assertThat(cluster.belt("node upgrade --plan").out).contains("is up to date");
    }

    @Test
    void brokenWorkersAreSkippedAndARerunTouchesOnlyThem() {
        String version = cluster.release();
        cluster.host("node2").switchOff();
        cluster.host("node3").acceptLogins(false);
        try {
            cluster.await(
                    "a node that is down", () -> cluster.node("node2").state() == NodeState.DOWN);
            assertThat(cluster.belt(9, "node upgrade --system").err)
                    .contains(
                            "2 of 4 nodes were not upgraded",
                            "skipping node2: is down",
                            "skipping node3: ");
            assertThat(cluster.versions(List.of("node4", "node5"))).containsOnly(version);
            cluster.belt(9, "node upgrade");
        } finally {
            cluster.host("node2").switchOn();
            cluster.host("node3").acceptLogins(true);
            cluster.hosts().nodes().awaitReady();
        }
        cluster.gate().reset();
        cluster.belt("node upgrade");
        assertThat(changes("restart beltd"))
                .containsExactly("node2: restart beltd", "node3: restart beltd");
    }

    @Test
    void theLockIsFreeButASecondUpgradeMustWait() throws Exception {
        cluster.release();
        Path given = Path.of(cluster.belt("operator create ada --role admin").out.strip());
        var ada = new BeltRun(given);
        ada.env.putAll(cluster.operator().env);
        Files.writeString(
                cluster.folder().resolve("belt.yaml"),
                "cluster: demo\nprovider: hosted\nmachines: [{name: node1, role: manager}, {name: 'node[2:5]', availability: active}]\n");
        cluster.belt("up");
        var exits = new CompletableFuture<List<Integer>>();
        cluster.gate().reset();
        cluster.gate()
                .at(
                        new Change("node2: link beltd", 1),
                        () ->
                                exits.complete(
                                        List.of(
                                                cluster.operator()
                                                        .run("up", "--plan", "--exit-code"),
                                                cluster.operator().run("up"),
                                                ada.run("ls", "--refresh"),
                                                cluster.operator().run("upgrade"),
                                                ada.run("upgrade", "--timeout", "1s"))));

        cluster.belt("node upgrade --reboot node2");

        assertThat(exits).isCompletedWithValue(List.of(0, 0, 0, 6, 6));
        assertThat(ada.err).contains("is being upgraded by 'belt node upgrade --reboot node2'");
    }

    @Test
    void hostKeysChangeOnlyUnderTheLock() {
        String version = cluster.release();
        cluster.host("node2").useFirstBootKey();

        cluster.belt("node upgrade");
        assertThat(cluster.versions(cluster.workers())).containsOnly(version);
        assertThat(changes("create a host key")).isEmpty();

        cluster.belt("repair node2");
        assertThat(changes("create a host key")).hasSize(1);
    }

    @Test
    void theCommandForAStalledLoopRestartsADaemonThatIsSetUpCorrectly() {
        cluster.belt("repair node2");
        cluster.gate().reset();
        cluster.belt("repair node2");
        assertThat(changes("restart beltd")).isEmpty();

        cluster.belt(NodeCondition.Kind.LOOP.command("node2").replaceFirst("^belt ", ""));
        assertThat(changes("restart beltd")).containsExactly("node2: restart beltd");
    }

    @Test
    void aResumedRebootSkipsTheFinishedNodes() {
        String resume =
                Interruption.CTRL_C.cut(
                        cluster, "node upgrade --reboot", new Change("node4: stop", 1));
        cluster.belt(resume);
        assertThat(changes(": stop")).containsExactly("node4: stop", "node5: stop");
        assertThat(cluster.belt("node upgrade --reboot --plan").out).doesNotContain("was rebooted");
    }

    @Test
    void aBatchGrowsOnlyAsFarAsTheServicesAllow() {
        assertThat(drainedInSecondWave()).isEqualTo(2);
        cluster.belt("service create -d --name agent --mode global hello");
        cluster.await("its tasks", () -> cluster.tasks().size() == 5);
        assertThat(drainedInSecondWave()).isEqualTo(1);
        cluster.belt("service rm agent");
    }

    private static long drainedInSecondWave() {
        var drained = new CompletableFuture<Long>();
        cluster.gate().reset();
        cluster.gate()
                .at(
                        new Change("node3: stop", 1),
                        () ->
                                drained.complete(
                                        cluster.nodes().stream()
                                                .filter(node ->
                                                        node.availability() == Availability.DRAIN)
                                                .count()));
        cluster.belt("node upgrade --reboot --batch 75%");
        return drained.getNow(0L);
    }
}
