package belt.control.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.MirrorOps;
import belt.control.ops.ResourceOps;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.codec.RecordCodec;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.FileKind;
import belt.model.Meta;
import belt.model.MirrorLease;
import belt.model.PortConfig;
import belt.model.PortUse;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.Task;
import belt.model.state.GroupPolicy;
import belt.model.state.MirrorPart;
import belt.model.state.OperationRecord;
import belt.pki.storage.DataKey;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.StoreProblem;
import belt.store.SystemState;
import belt.store.TxResult;
import belt.store.View;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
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
    private final DataKey key = DataKey.create(new SecureRandom());

    @BeforeEach
    void aClusterWithStateInLabels() {
        Map<String, String> labels =
                Map.of(
                        "team",
                        "a",
                        "belt.op.1",
                        OPERATION,
                        "belt.op.2",
                        "damaged",
                        "belt.groups.rules",
                        "{\"machines\":[{\"name\":\"w[1:3]\",\"max\":2}]}",
                        "belt.groups.decision",
                        "2026-05-04T10:00:00Z\tw[1:3]\tadds w1");
        cluster.propose(
                new Action.PutCluster(
                        RecordCodec.of(Cluster.class)
                                .decode(new byte[0])
                                .withSpec(ClusterSpec.DEFAULT.withLabels(labels))
                                .withDataKey(key.text()),
                        0));
        cluster.join(Specs.node("node1"));
        cluster.join(Specs.node("node2"));
    }

    private Action secret(String name, Map<String, String> labels) {
        String id = RandomId.next();
        return new Action.PutFile(
                new StoredFile(
                        FileKind.SECRET,
                        id,
                        Meta.NEW,
                        name,
                        labels,
                        "",
                        key.seal(CONTENT, id, new SecureRandom())),
                0);
    }

    private void migrate() {
        StateMigration.run(store, cluster.log);
    }

    private String lease(String holder) {
        return mirror.lease(new MirrorLease(holder, holder, "up", LEASE), "").holder();
    }

    /// A service with the hash that 0.1.0 computed for `{image: hello, replicas: 2, env: {A: '1'}, ports: ['80@host']}`.
    private static ServiceSpec fromFile() {
        return ServiceSpec.ofImage("web", "hello")
                .withReplicas(2)
                .changeContainer(container -> container.env(List.of("A=1")))
                .withPorts(List.of(new PortConfig("", Protocol.TCP, 80, 0, PublishMode.HOST)))
                .withLabel("belt.yaml.hash", "77fccb10a9883f852ba9");
    }

    @Test
    void movesLabelsAndSecretsAndKeepsThemEncrypted() throws IOException {
        List.of(".mirror/keys-ssh", CREDENTIALS, "mine")
                .forEach(name -> cluster.propose(secret(name, Map.of())));
        List<StoredFile> secrets = store.read(SystemState::files);

        migrate();

        var snapshot = new ByteArrayOutputStream();
        store.save(snapshot);
        store.load(new ByteArrayInputStream(snapshot.toByteArray()));
        assertThat(snapshot.toString(StandardCharsets.ISO_8859_1)).doesNotContain(TOKEN);
        assertThat(store.read(View::files)).extracting(StoredFile::name).containsExactly("mine");
        assertThat(store.read(SystemState::files)).containsExactlyInAnyOrderElementsOf(secrets);
        assertThat(
                        resources.secret(
                                store.read(view -> view.resource(MirrorPart.KIND, "keys-ssh"))
                                        .orElseThrow()))
                .isEqualTo(CONTENT);
        assertThat(resources.find(OperationRecord.KIND, "1").orElseThrow().value().who())
                .isEqualTo("ada");
        assertThat(
                        resources
                                .find(GroupPolicy.KIND, GroupPolicy.NAME)
                                .orElseThrow()
                                .value()
                                .groups())
                .hasSize(1);
        assertThat(
                        store.<Map<String, String>>read(
                                view -> Objects.requireNonNull(view.cluster()).spec().labels()))
                .containsOnlyKeys("team", "belt.op.2");
    }

    @Test
    void aLeaseKeepsItsHolderAndItsExpiry() {
        cluster.propose(secret(".mirror/.lease", Map.of("holder", "ada", "millis", "30000")));
        cluster.clock.advance(Duration.ofSeconds(20));

        migrate();

        assertThat(lease("bob")).isEqualTo("ada");
        cluster.clock.advance(Duration.ofSeconds(11));
        assertThat(lease("bob")).isEqualTo("bob");
    }

    /// Managers must reach these results when they replay the log of an earlier release.
    @Test
    void ofAMigrationAndAConcurrentWriteOfASecretOnlyTheFirstCommits() {
        List<Action> stale =
                store.read(view -> LabelsAndSecrets.transactions(view).toList()).getFirst();
        cluster.propose(secret(CREDENTIALS, Map.of()));
        assertThat(cluster.log.propose(stale).join()).isInstanceOf(TxResult.Conflict.class);

        migrate();

        assertThat(cluster.log.propose(List.of(secret(".mirror/a", Map.of()))).join())
                .isInstanceOf(TxResult.Conflict.class);
    }

    @Test
    void theNextLeaderContinuesAndNoTaskIsReplaced() {
        ServiceId id = cluster.create(fromFile());
        cluster.propose(
                new Action.PutService(
                        cluster.service(id)
                                .withPorts(
                                        List.of(
                                                new PortConfig(
                                                        "",
                                                        Protocol.TCP,
                                                        80,
                                                        30000,
                                                        PublishMode.HOST))),
                        Action.ANY_VERSION));
        cluster.lead();
        cluster.settle();
        List<Task> tasks = cluster.running(id);
        cluster.stopLeading();
        Proposer deposed =
                actions ->
                        store.read(SystemState::isMigrated)
                                ? CompletableFuture.failedFuture(
                                        new BeltException.Unreachable(
                                                StoreProblem.NOT_LEADER, "deposed"))
                                : cluster.log.propose(actions);
        assertThatThrownBy(() -> StateMigration.run(store, deposed)).hasMessage("deposed");

        migrate();
        cluster.lead();
        cluster.settle();

        assertThat(cluster.service(id).spec().labels().get("belt.yaml.applied"))
                .isEqualTo(
                        """
                        {"constraints":[],"env":["A"],"keys":["image","replicas"],"labels":[],"ports":["80/tcp@host"]}\
                        """);
        assertThat(cluster.service(id).previousSpec()).isNull();
        assertThat(cluster.service(id).updateStatus()).isNull();
        assertThat(resources.list(PortUse.KIND))
                .extracting(each -> each.value())
                .containsExactly(new PortUse("web", 80));
        assertThat(cluster.tasks(id)).hasSize(2).containsExactlyInAnyOrderElementsOf(tasks);

        long version = store.read(View::version);
        migrate();
        assertThat(store.read(View::version)).isEqualTo(version);
    }

    @Test
    void whatWasSetByHandDoesNotBecomeTheFiles() {
        ServiceId id = cluster.create(fromFile().withReplicas(5));

        migrate();

        assertThat(cluster.service(id).spec().labels()).doesNotContainKey("belt.yaml.applied");
    }
}
