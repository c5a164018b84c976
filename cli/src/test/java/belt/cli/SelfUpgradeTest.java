package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Tree;
import belt.cli.hosts.ChangeGate.Change;
import belt.cli.term.Interrupts;
import belt.cli.term.Signal;
import belt.core.Sha256;
import belt.core.tar.TarOutput;
import belt.daemon.testkit.FakeInstallation;
import belt.model.NodeState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `belt node upgrade` and `belt op` with workers that upgrade themselves.
@Tag("full")
class SelfUpgradeTest {

    private static final String UPGRADE = "node upgrade --version ";

    /// @return the digest
    private static String release(HostedCluster cluster, String version, String setup)
            throws IOException {
        Path archive = cluster.folder().resolve("bundle/beltd-" + version + "-linux-amd64.tar.gz");
        try (var out = new GZIPOutputStream(Files.newOutputStream(archive))) {
            var tar = new TarOutput(out);
            tar.file("SETUP", setup.getBytes(StandardCharsets.UTF_8));
            tar.file("VERSION", version.getBytes(StandardCharsets.UTF_8));
            tar.finish();
        }
        String digest = Sha256.ofFile(archive);
        Files.writeString(Path.of(archive + ".sha256"), digest);
        Path state = cluster.hosts().nodes().node("node1").config().stateDir();
        Files.copy(archive, Files.createDirectories(state.resolve("upgrades")).resolve(digest));
        return digest;
    }

    private static String running(HostedCluster cluster) {
        cluster.await(
                "a wave",
                () ->
                        cluster.api().upgrades().list().stream()
                                .anyMatch(each -> !each.value().wave().isEmpty()));
        return cluster.belt("op ls -o 'template={{state}} {{id}}'")
                .out
                .lines()
                .filter(line -> line.startsWith("running upgrade/"))
                .findFirst()
                .orElseThrow()
                .substring("running ".length());
    }

    private static boolean isStopped(HostedCluster cluster) {
        return cluster.api().upgrades().list().stream()
                .noneMatch(each -> each.value().isInForce() || each.value().isBusy());
    }

    private static void interruptRepetition(HostedCluster cluster, String line) throws Exception {
        BeltRun run = cluster.operator();
        var interrupts = new CompletableFuture<Interrupts>();
        run.tree = new Tree(List.of(new Interruption.Tapped(run.tree, interrupts)));
        var exit = CompletableFuture.supplyAsync(() -> run.run(HostedCluster.words(line)));
        cluster.await("it follows", () -> run.errSoFar().contains("the leader is upgrading"));
        Signal.ctrlC(interrupts.get());
        assertThat(exit.get()).isEqualTo(130);
    }

    @Test
    void stopsWhenAskedAndOtherwiseReachesEveryWorkerWithoutALogin() throws Exception {
        try (HostedCluster cluster = HostedCluster.start(3, "swarm join node1 'node[2:3]'")) {
            List<FakeInstallation> workers =
                    Stream.of("node2", "node3")
                            .map(name -> new FakeInstallation(cluster.hosts().nodes().node(name)))
                            .toList();
            cluster.await(
                    "their builds", () -> cluster.api().upgrades().builds().byNodeId().size() == 2);
            cluster.workers().forEach(name -> cluster.host(name).acceptLogins(false));
            String first = release(cluster, "2.0.0", FakeInstallation.SETUP);

            workers.getFirst().hold(true);
            Interruption.CTRL_C.cut(
                    cluster, UPGRADE + "2.0.0", new Change("POST /belt/v1/upgrades", 1));
            cluster.await("the end after Ctrl-C", () -> isStopped(cluster));

            var cancelled =
                    CompletableFuture.supplyAsync(() -> cluster.belt(143, UPGRADE + "2.0.0"));
            String id = running(cluster);
            cluster.belt("op cancel " + id);
            assertThat(cancelled.get().err).contains("cancelled with belt op cancel");
            assertThat(cluster.belt(1, "op attach " + id).err)
                    .contains("the upgrade was cancelled");

            Interruption.KILL.interrupt(
                    cluster, UPGRADE + "2.0.0", new Change("POST /belt/v1/upgrades", 1), () -> {});
            running(cluster);
            interruptRepetition(cluster, UPGRADE + "2.0.0");
            cluster.await("the end after Ctrl-C on the repeated command", () -> isStopped(cluster));

            Interruption.KILL.interrupt(
                    cluster, UPGRADE + "2.0.0", new Change("POST /belt/v1/upgrades", 1), () -> {});
            id = running(cluster);
            cluster.belt(6, "node upgrade --timeout 1s --version 1.0.1");
            workers.getFirst().hold(false);
            cluster.belt("op attach " + id);
            assertThat(workers).allMatch(each -> each.read().digest().equals(first));
            assertThat(cluster.belt(UPGRADE + "2.0.0").out).contains("nothing to do");

            String second = release(cluster, "3.0.0", FakeInstallation.SETUP);
            cluster.host("node3").switchOff();
            cluster.await(
                    "a node that is down", () -> cluster.node("node3").state() == NodeState.DOWN);
            assertThat(cluster.belt(9, UPGRADE + "3.0.0").err)
                    .contains("1 of 2 nodes were not upgraded");
            assertThat(cluster.belt("op ls").out).containsOnlyOnce("workers that return get beltd");
            cluster.host("node3").switchOn();
            cluster.await(
                    "it catches up", () -> workers.getLast().read().settledDigest().equals(second));

            assertThat(cluster.belt(UPGRADE + "2.0.0 node2").err)
                    .contains("no longer get beltd 3.0.0");
            assertThat(workers).map(each -> each.read().digest()).containsExactly(first, second);
            assertThat(isStopped(cluster)).isTrue();

            cluster.belt(UPGRADE + "3.0.0");
            assertThat(isStopped(cluster)).isFalse();
            cluster.workers().forEach(name -> cluster.host(name).acceptLogins(true));
            release(cluster, "4.0.0", "another unit");
            assertThat(cluster.belt(UPGRADE + "4.0.0").err).contains("no longer get beltd 3.0.0");
            assertThat(isStopped(cluster)).isTrue();
        }
    }
}
