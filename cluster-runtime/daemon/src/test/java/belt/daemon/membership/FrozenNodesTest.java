package belt.daemon.membership;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.journal.FileJournal;
import belt.control.migration.StateMigration;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.testkit.FrozenRelease;
import belt.core.testkit.Ports;
import belt.model.ClusterId;
import belt.model.NodeId;
import belt.model.TaskState;
import belt.pki.CertificateRole;
import belt.pki.NodeIdentity;
import belt.pki.storage.IdentityFolder;
import belt.raft.RaftListener;
import belt.raft.RaftNode;
import belt.raft.RaftSettings;
import belt.raft.StartMode;
import belt.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Opens the state directories that the releases left on their nodes.
class FrozenNodesTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @EnumSource
    void aManagerStartsFromItsSnapshot(FrozenRelease release) throws Exception {
        release.unpack(folder);
        assertThat(snapshots()).isNotEmpty();
        assertManagerHasAllOf(release);
    }

    @ParameterizedTest
    @EnumSource
    void aManagerReplaysItsLog(FrozenRelease release) throws Exception {
        release.unpack(folder);
        for (Path snapshot : snapshots()) {
            Files.delete(snapshot);
        }
        assertManagerHasAllOf(release);
    }

    @ParameterizedTest
    @EnumSource
    void aWorkerKnowsItsClusterAndItsTasks(FrozenRelease release) throws IOException {
        release.unpack(folder);
        NodeIdentity worker = certificates("worker").find().orElseThrow();
        assertThat(worker.role()).isEqualTo(CertificateRole.WORKER);
        assertThat(worker.clusterId())
                .isEqualTo(certificates("manager").find().orElseThrow().clusterId());

        try (FileJournal journal = FileJournal.open(folder.resolve("worker/agent"))) {
            assertThat(journal.managers()).hasSize(1);
            List<String> running =
                    journal.tasks().stream()
                            .filter(held -> held.status().state() == TaskState.RUNNING)
                            .flatMap(held -> held.spec().env().stream())
                            .toList();
            assertThat(running).filteredOn("GREETING=hi"::equals).hasSize(2);
            if (release.isAtLeast(FrozenRelease.V0_1)) {
                assertThat(running).contains("EDITION=2").doesNotContain("EDITION=1");
            }
        }
    }

    private void assertManagerHasAllOf(FrozenRelease release) throws Exception {
        IdentityFolder certificates = certificates("manager");
        NodeIdentity identity = certificates.find().orElseThrow();
        int port = Ports.free();
        var member =
                new RaftSettings.Member(
                        new ClusterId(identity.clusterId()),
                        new NodeId(identity.nodeId()),
                        "127.0.0.1:" + port,
                        "127.0.0.1",
                        port);
        RaftSettings settings =
                RaftSettings.of(member, folder.resolve("manager/raft"), null)
                        .withCipher(
                                DiskCipher.of(() ->
                                        Optional.ofNullable(certificates.managerKeys().logKey())));
        var store = new Store();
        try (RaftNode raft =
                RaftNode.start(
                        settings, StartMode.RESTART, store, new Silent(), InstantSource.system())) {
            assertThat(
                            Deadline.in(Duration.ofSeconds(30))
                                    .await(Duration.ofMillis(10), raft::isLeader))
                    .isTrue();
            StateMigration.run(store, raft);
            new FrozenState(release, folder).assertIsIn(store);
        }
    }

    private IdentityFolder certificates(String node) {
        return new IdentityFolder(folder.resolve(node).resolve("certificates"));
    }

    private List<Path> snapshots() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("manager/raft"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("snapshot."))
                    .toList();
        }
    }

    private static final class Silent implements RaftListener {
        @Override
        public void becameLeader(long term) {}

        @Override
        public void lostLeadership() {}

        @Override
        public void removed() {}

        @Override
        public void failed(BeltException why) {
            throw why;
        }
    }
}
