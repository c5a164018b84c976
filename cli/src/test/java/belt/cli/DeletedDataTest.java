package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Exit;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupScope;
import belt.model.backup.BackupStatus;
import belt.model.backup.VolumeSnapshot;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.store.Action;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Commands name the data that they delete, and `doctor` the data that has no backup.
@Tag("slow")
class DeletedDataTest {
    private static final Instant SAVED = Instant.parse("2026-03-04T05:06:07Z");
    private static final String DATA =
            "volume wiki_media (no backup), volume wiki_pages (last backup " + SAVED + ")";
    private static final String PROJECT =
            """
            name: wiki
            services:
              app:
                image: registry.invalid/app
                volumes: ['pages:/pages', 'media:/media']
                deploy: {update_config: {monitor: 1ms}, placement: {constraints: [node.role==worker]}}
            volumes: {pages: {}, media: {}}
            """;

    @Test
    void dataIsNamedWithItsLastBackup() throws Exception {
        try (var cluster = HostedCluster.start(3, "swarm join node1 node2")) {
            Files.writeString(cluster.folder().resolve("compose.yaml"), PROJECT);
            Files.writeString(
                    cluster.folder().resolve("belt.yaml"),
                    "cluster: demo\nprovider: hosted\nmachines: [{name: node1, role: manager}]\n");
            cluster.belt("compose up -d --pull never");
            recordBackup(cluster, "wiki_pages", false);

            BeltRun doctor = cluster.operator();
            doctor.run("doctor");
            assertThat(doctor.out)
                    .contains("no backup: volume wiki_media on node2")
                    .doesNotContain("wiki_pages");

            // up removes only the machines that it has created
            var directory =
                    new ClusterState(cluster.folder().resolve(".belt/demo"), Access.READ_WRITE);
            directory.write(
                    "made-by-up",
                    directory.inventory().machines().stream()
                            .map(machine -> machine.id() + "\n")
                            .collect(Collectors.joining()));
            for (String line :
                    List.of("down", "rm node2", "rm node[1:3]", "machine rm node2", "up")) {
                assertThat(cluster.belt(line + " --plan").out)
                        .as(line)
                        .contains("lost with node2: " + DATA);
            }
            assertThat(cluster.belt(Exit.REFUSED, "down").err).contains(DATA);
            assertThat(cluster.belt("compose down -v --plan").out)
                    .contains("to be deleted from node2: volume wiki_pages (last backup " + SAVED);

            cluster.gate().reset();
            assertThat(cluster.belt(Exit.FAILED, "machine rm -y node2").err).contains("data-loss");
            assertThat(cluster.gate().changes()).isEmpty();
            assertThat(cluster.tasks().values()).containsExactly("node2");

            cluster.belt("node replace node2 node3 --accept-risk data-loss");
            assertThat(cluster.belt("rm node2 --plan").out)
                    .contains("lost with node2, as of when it left the cluster: " + DATA);

            recordBackup(cluster, "wiki_media", true);
            doctor.run("doctor");
            assertThat(doctor.out)
                    .contains("local backup: volume wiki_media", "belt volume backup wiki_media")
                    .doesNotContain("wiki_pages");
            assertThat(cluster.belt("down --plan").out)
                    .contains("wiki_media (last backup " + SAVED + ", but on the node's own disk)");
        }
    }

    private static void recordBackup(HostedCluster cluster, String volume, boolean ownDisk) {
        var snapshot =
                new VolumeSnapshot(
                        "7c01d2aa",
                        SAVED,
                        volume,
                        BackupScope.UNKNOWN,
                        "",
                        "",
                        "",
                        VolumeSnapshot.Pass.SINGLE,
                        1,
                        1,
                        true,
                        false,
                        new VolumeSnapshot.Conditions(true, ownDisk));
        BackupStatus status =
                BackupStatus.initial("/backups")
                        .after(volume, new BackupEvent.Saved(List.of(snapshot)));
        cluster.hosts()
                .nodes()
                .leader()
                .manager()
                .raft()
                .propose(
                        List.of(
                                new Action.PutResource(
                                        BackupStatus.KIND.encode(volume, status), 0)))
                .join();
    }
}
