package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import belt.core.Secret;
import belt.core.testkit.FrozenRelease;
import belt.daemon.membership.FrozenState;
import belt.operations.access.mirror.MirroredFolder;
import belt.operations.data.backup.BackupFile;
import belt.operations.machines.creation.ClusterLedger;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.Finish;
import belt.operations.machines.machine.BareFinish;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.FolderRole;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.pki.Operator;
import belt.pki.OperatorRole;
import belt.pki.storage.IdentityFolder;
import belt.provider.Machine;
import belt.provision.ssh.hostkey.KnownHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Opens the cluster directories and cluster backups that the releases wrote.
class FrozenDirectoriesTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @EnumSource
    void aDirectoryOpensWithoutAnyChange(FrozenRelease release) throws IOException {
        assertWhole(release, open(release.unpack(folder).resolve("project"), Access.READ_ONLY));
    }

    @ParameterizedTest
    @EnumSource
    void theInventoryIsWrittenBackAsTheReleaseWroteIt(FrozenRelease release) throws IOException {
        ClusterState cluster = open(release.unpack(folder).resolve("project"), Access.READ_WRITE);
        Optional<String> before = cluster.read("machines.jsonl");

        cluster.inventory().save(cluster.inventory().machines());

        assertThat(cluster.read("machines.jsonl")).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource
    void aCreationThatWasInterruptedDuringItsCallCanBeResumed(FrozenRelease release)
            throws IOException {
        ClusterState cluster = open(release.unpack(folder).resolve("project"), Access.READ_WRITE);
        InstantSource clock = clockOf(cluster);
        Files.write(
                cluster.journal(clock).file(),
                cluster.read("journal-history.jsonl")
                        .orElseThrow()
                        .lines()
                        .takeWhile(line -> !line.contains("\"allocated\""))
                        .toList());

        assertThat(Creation.unfinished(ClusterLedger.of(cluster, clock), clock))
                .singleElement()
                .satisfies(creation -> {
                    assertThat(creation.beginning()).containsEntry(Finish.KEY, BareFinish.WORD);
                    assertThat(creation.unanswered())
                            .allMatch(call -> creation.isKeyless(call.id()))
                            .flatMap(call -> call.names())
                            .contains("manager1");
                });
    }

    @ParameterizedTest
    @EnumSource(from = "V0_1")
    void anOperatorsDirectoryKeepsItsRole(FrozenRelease release) throws IOException {
        Path handedOver = release.unpack(folder).resolve("project/.belt/demo/operators/ada");
        ClusterState cluster = open(handedOver, Access.READ_ONLY);

        assertThat(FolderRole.findOperator(cluster))
                .contains(new Operator("ada", OperatorRole.DEPLOY));
        assertThat(cluster.inventory().machines()).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(from = "V0_1")
    void aBackupIsRestoredWhole(FrozenRelease release) throws IOException {
        BackupFile backup = BackupFile.read(release.unpack(folder).resolve("cluster.backup"));
        Secret passphrase = Secret.of(FrozenRelease.PASSPHRASE);
        BackupFile.Summary summary = backup.summary();
        assertThat(summary.cluster()).isEqualTo("demo");
        assertThat(summary.services()).isEqualTo(release.services().size());

        new FrozenState(release, folder)
                .assertRestoredFrom(backup.state(passphrase), summary.made());

        Optional<MirroredFolder> saved = backup.folder(passphrase).map(MirroredFolder::unpack);
        assertThat(saved.isPresent()).isEqualTo(release.isAtLeast(FrozenRelease.V0_2));
        if (saved.isPresent()) {
            var workspace = new Workspace(folder.resolve("new/.belt"));
            assertWhole(
                    release, saved.get().writeOwn(workspace, InstantSource.fixed(summary.made())));
        }
    }

    private void assertWhole(FrozenRelease release, ClusterState cluster) throws IOException {
        assertThat(cluster.name()).isEqualTo("demo");
        assertThat(cluster.config().driver()).isEqualTo("local");
        List<Machine> machines = Nodes.all(cluster);
        assertThat(machines)
                .extracting(Machine::name, Machine::size, machine -> machine.addresses().size())
                .containsExactly(tuple("manager1", "1gb", 1), tuple("worker1", "1gb", 1));
        assertThat(cluster.madeByUp(clockOf(cluster)))
                .containsExactlyInAnyOrderElementsOf(machines.stream().map(Machine::id).toList());
        assertThat(ClusterSites.of(cluster).flat())
                .isEqualTo(!release.isAtLeast(FrozenRelease.V0_2));
        if (release.isAtLeast(FrozenRelease.V0_3)) {
            var worker = new IdentityFolder(folder.resolve("worker/certificates"));
            assertThat(cluster.inventory().nodeIds().of(machines))
                    .containsEntry("worker1", worker.find().orElseThrow().nodeId());
        }

        var knownHosts = new KnownHosts(cluster.knownHosts());
        assertThat(machines)
                .allSatisfy(machine ->
                        assertThat(knownHosts.keysOf(MachineHostKeys.target(machine))).hasSize(1));
        var keys = new ClusterKeys(cluster, clockOf(cluster));
        Path original = folder.resolve("project/.belt/demo");
        assertThat(keys.sshPrivateKey().reveal())
                .isEqualTo(Files.readString(original.resolve("id_ed25519")));
        assertThat(keys.operatorCa().rootPem())
                .isEqualTo(Files.readString(original.resolve("certs/ca.pem")));
    }

    private static ClusterState open(Path project, Access access) {
        return Workspace.find(project, access).current(Optional.empty());
    }

    private static InstantSource clockOf(ClusterState cluster) {
        return InstantSource.fixed(cluster.inventory().machines().getFirst().createdAt());
    }
}
