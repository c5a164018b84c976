package belt.control.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.roles.Roles;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.codec.RecordCodec;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.ManagerPeer;
import belt.model.Meta;
import belt.model.MirrorLease;
import belt.model.Node;
import belt.model.NodeSpec;
import belt.model.ResourceChange;
import belt.model.Role;
import belt.model.StoredFile;
import belt.model.state.MirrorPart;
import belt.model.state.OperationRecord;
import belt.store.Action;
import belt.store.StateLabels;
import belt.store.Store;
import belt.store.SystemState;
import belt.store.TxResult;
import belt.store.View;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StateMigrationTest {
    private static final String TOKEN = "TOKEN=correct horse battery staple";
    private static final Bytes CONTENT = Bytes.of(TOKEN.getBytes(StandardCharsets.UTF_8));
    private static final String CREDENTIALS = "belt-autoscale-0123456789ab";
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final String OPERATION =
            """
            {"state":"running","who":"ada","command":"belt restart w1","began":"2026-05-04T10:00:00Z","seen":"2026-05-04T10:00:05Z","progress":""}\
            """;

    private final SteppedCluster cluster = new SteppedCluster();
    private final Store store = cluster.store;
    private final ResourceOps resources = new ResourceOps(store, cluster.log);
    private final MirrorOps mirror = new MirrorOps(store, cluster.log, cluster.clock);
    private final FileOps files = new FileOps(store, cluster.log);
    private final Node manager =
            Specs.withFiles(Specs.node("manager1"))
                    .withRole(Role.MANAGER, new ManagerPeer("a:1", "a:2", "a:3"));

    @BeforeEach
    void anOlderManager() {
        cluster.propose(
                new Action.PutCluster(
                        RecordCodec.of(Cluster.class)
                                .decode(new byte[0])
                                .withSpec(
                                        ClusterSpec.DEFAULT.withLabels(
                                                Map.of(
                                                        "team",
                                                        "a",
                                                        "belt.op.1",
                                                        OPERATION,
                                                        "belt.op.2",
                                                        "damaged"))),
                        0));
        cluster.join(manager);
    }

    private void upgrade() {
        cluster.propose(
                new Action.DescribeNode(
                        manager.id(), Specs.withStateResources(manager).description(), ""));
    }

    private TxResult commit(List<Action> actions) {
        return cluster.log.propose(actions).join();
    }

    private void migrate() {
        upgrade();
        assertThat(commit(store.read(StateMigration::transaction)))
                .isInstanceOf(TxResult.Committed.class);
    }

    private Cluster shown(StateLabels visible) {
        return store.read(view -> visible.show(view, Objects.requireNonNull(view.cluster())));
    }

    private String createCredentials() {
        return files.create(new FileSpec(FileKind.SECRET, CREDENTIALS, Map.of(), "", CONTENT));
    }

    private String lease(String holder) {
        return mirror.lease(new MirrorLease(holder, holder, "up", LEASE), "").holder();
    }

    @Test
    void movesEverythingInOneTransactionAndKeepsItEncrypted() throws IOException {
        lease("ada");
        mirror.write("ada", LEASE, Map.of("keys-ssh", CONTENT));
        createCredentials();
        List<StoredFile> secrets = store.read(SystemState::files);
        Map<String, String> labels = shown(StateLabels.ALL).spec().labels();
        assertThat(store.read(StateMigration::transaction)).isEmpty();
        assertThat(store.read(View::usesResources)).isFalse();

        migrate();
        var snapshot = new ByteArrayOutputStream();
        store.save(snapshot);
        store.load(new ByteArrayInputStream(snapshot.toByteArray()));

        assertThat(snapshot.toString(StandardCharsets.ISO_8859_1)).doesNotContain(TOKEN);
        assertThat(store.read(View::files)).isEmpty();
        assertThat(store.read(SystemState::files))
                .hasSize(3)
                .containsExactlyInAnyOrderElementsOf(secrets);
        assertThat(
                        resources.secret(
                                store.read(view -> view.resource(MirrorPart.KIND, "keys-ssh"))
                                        .orElseThrow()))
                .isEqualTo(CONTENT);
        assertThat(shown(StateLabels.RULES).spec().labels()).containsOnlyKeys("team", "belt.op.2");
        assertThat(shown(StateLabels.ALL).spec().labels()).isEqualTo(labels);
        assertThat(store.read(StateMigration::transaction)).isEmpty();
    }

    @Test
    void aLeaseKeepsItsHolderAndItsExpiry() {
        lease("ada");
        cluster.clock.advance(Duration.ofSeconds(20));
        migrate();
        assertThat(lease("bob")).isEqualTo("ada");
        cluster.clock.advance(Duration.ofSeconds(11));
        assertThat(lease("bob")).isEqualTo("bob");
    }

    @Test
    void ofAMigrationAndAConcurrentLegacyWriteOnlyTheFirstCommits() {
        upgrade();
        var lease =
                new StoredFile(
                        FileKind.SECRET,
                        RandomId.next(),
                        Meta.NEW,
                        ".mirror/.lease",
                        Map.of("holder", "ada"),
                        "",
                        Bytes.empty());
        List<Action> stale = store.read(StateMigration::transaction);
        cluster.propose(new Action.PutFile(lease, 0));
        assertThat(commit(stale)).isInstanceOf(TxResult.Conflict.class);

        List<Action> current = store.read(StateMigration::transaction);
        assertThat(commit(current)).isInstanceOf(TxResult.Committed.class);
        assertThat(commit(current)).isInstanceOf(TxResult.Conflict.class);
        assertThat(commit(List.of(new Action.PutFile(lease, 0))))
                .isInstanceOf(TxResult.Conflict.class);
    }

    @Test
    void anOlderClientCannotOverwriteWhatItHasNotSeen() {
        migrate();
        Cluster seen = shown(StateLabels.ALL);
        Map<String, String> sent =
                seen.spec().withLabel("belt.op.1", OPERATION.replace("running", "done")).labels();
        Function<View, LabelUpdate> update =
                view -> LabelUpdate.of(view, StateLabels.ALL, seen.meta().version(), sent);
        LabelUpdate inFlight = store.read(update);

        resources.apply(
                ResourceChange.remove(
                        OperationRecord.KIND,
                        "1",
                        resources.list(OperationRecord.KIND).getFirst().meta().version()));

        assertThat(commit(inFlight.actions())).isInstanceOf(TxResult.Conflict.class);
        assertThatThrownBy(() -> store.read(update)).hasMessageContaining("out of sequence");
    }

    @Test
    void anOlderNodeDelaysTheMigrationWhileItIsPromotedAndIsRefusedAfterIt() {
        Node older = cluster.join(Specs.withVolumes(Specs.node("older")));
        NodeSpec worker = older.spec();
        upgrade();
        cluster.propose(
                new Action.SetNodeSpec(
                        older.id(),
                        new NodeSpec("", Map.of(), Role.MANAGER, worker.availability()),
                        Action.ANY_VERSION));
        assertThat(store.read(StateMigration::transaction)).isEmpty();

        cluster.propose(
                new Action.SetNodeSpec(
                        older.id(),
                        worker.changeOperations(state -> state.withUpgrade("belt upgrade")),
                        Action.ANY_VERSION));
        assertThat(store.read(StateMigration::transaction)).as("demoted for its upgrade").isEmpty();

        cluster.propose(new Action.SetNodeSpec(older.id(), worker, Action.ANY_VERSION));
        migrate();
        assertThat(store.read(view -> Roles.tooOld(view, older)).orElseThrow())
                .contains("state format");
    }
}
