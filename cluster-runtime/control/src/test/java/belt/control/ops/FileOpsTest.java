package belt.control.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.codec.RecordCodec;
import belt.model.Cluster;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.FileSpec;
import belt.model.ManagerPeer;
import belt.model.Node;
import belt.model.Role;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.store.Action;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FileOpsTest {
    private static final String CONTENT = "correct horse battery staple";
    private static final ManagerPeer PEER = new ManagerPeer("a:1", "a:2", "a:3");

    private final SteppedCluster cluster = new SteppedCluster();
    private final FileOps files = new FileOps(cluster.store, cluster.log);
    private final ServiceOps services =
            new ServiceOps(cluster.store, cluster.log, (_, _, _) -> List.of(), cluster.clock);

    @BeforeEach
    void oneManager() {
        cluster.propose(
                new Action.PutCluster(RecordCodec.of(Cluster.class).decode(new byte[0]), 0));
        join(Specs.node("manager1"));
    }

    private void join(Node node) {
        cluster.join(node.withRole(Role.MANAGER, PEER));
    }

    private static FileSpec spec(FileKind kind, String name) {
        return new FileSpec(
                kind,
                name,
                Map.of("a", "b"),
                "",
                Bytes.of(CONTENT.getBytes(StandardCharsets.UTF_8)));
    }

    private StoredFile file(String id) {
        return cluster.store.read(view -> view.file(id).orElseThrow());
    }

    private static ServiceSpec using(String service, String id, String name) {
        return Specs.withSecrets(
                Specs.replicated(service, 1), new FileReference(id, name, name, "0", "0", 0444));
    }

    @Test
    void keepsTheContentEncryptedUnderOneKey() throws Exception {
        String secret = files.create(spec(FileKind.SECRET, "key"));
        String config = files.create(spec(FileKind.CONFIG, "key"));

        for (String id : List.of(secret, config)) {
            assertThat(files.content(file(id)).toArray())
                    .isEqualTo(CONTENT.getBytes(StandardCharsets.UTF_8));
        }
        var snapshot = new ByteArrayOutputStream();
        cluster.store.save(snapshot);
        assertThat(snapshot.toString(StandardCharsets.ISO_8859_1)).doesNotContain("horse");
    }

    @Test
    void theKeyOutlivesAChangeOfTheClusterThatBeganWithoutIt() {
        Cluster early = cluster();
        String id = files.create(spec(FileKind.SECRET, "key"));

        cluster.propose(new Action.PutCluster(early, Action.ANY_VERSION));

        assertThat(files.content(file(id)).length()).isEqualTo(CONTENT.length());
    }

    private Cluster cluster() {
        return cluster.store.read(view -> Objects.requireNonNull(view.cluster()));
    }

    @Test
    void refusesANameThatIsTaken() {
        files.create(spec(FileKind.SECRET, "key"));

        assertThatThrownBy(() -> files.create(spec(FileKind.SECRET, "KEY")))
                .isInstanceOf(BeltException.Conflict.class)
                .hasMessage("rpc error: code = AlreadyExists desc = secret KEY already exists")
                .hasFieldOrPropertyWithValue("code", ControlProblem.FILE_NAME_TAKEN);
    }

    @Test
    void changesLabelsOfTheVersionThatWasSeen() {
        String id = files.create(spec(FileKind.SECRET, "key"));
        long version = file(id).meta().version();

        files.relabel(id, version, Map.of("c", "d"));

        assertThat(file(id).labels()).isEqualTo(Map.of("c", "d"));
        assertThatThrownBy(() -> files.relabel(id, version, Map.of()))
                .hasMessageContaining("update out of sequence");
    }

    @Test
    void keepsWhatServicesUse() {
        String id = files.create(spec(FileKind.SECRET, "key"));
        ServiceId web = services.create(using("web", id, "key"));
        ServiceId api = services.create(using("api", id, "key"));

        assertThatThrownBy(() -> files.remove(id))
                .isInstanceOf(BeltException.InvalidInput.class)
                .hasMessage(
                        "rpc error: code = InvalidArgument desc = secret 'key' is in use by the"
                                + " following services: api, web")
                .hasFieldOrPropertyWithValue("code", ControlProblem.FILE_IN_USE);

        services.remove(web);
        services.remove(api);
        files.remove(id);
        assertThat(cluster.store.<Boolean>read(view -> view.files().isEmpty())).isTrue();
    }

    @Test
    void refusesServicesWhoseSecretsDoNotExist() {
        String id = files.create(spec(FileKind.CONFIG, "key"));

        assertThatThrownBy(() -> services.create(using("web", id, "key")))
                .hasMessage("rpc error: code = InvalidArgument desc = secret not found: key")
                .hasFieldOrPropertyWithValue("code", ControlProblem.FILE_MISSING);
        assertThat(cluster.store.<Boolean>read(view -> view.services().isEmpty())).isTrue();
    }

    @Test
    void refusesAServiceWhoseSecretGoesWhileItIsStored() {
        String id = files.create(spec(FileKind.SECRET, "key"));
        cluster.log.atOnce(false);
        cluster.log.propose(List.of(new Action.RemoveFile(id)));
        Thread.ofVirtual()
                .start(() -> {
                    while (cluster.log.waiting() < 2) {
                        Thread.onSpinWait();
                    }
                    cluster.log.commitAll();
                });

        assertThatThrownBy(() -> services.create(using("web", id, "key")))
                .hasMessage("rpc error: code = InvalidArgument desc = secret not found: key");
        assertThat(cluster.store.<Boolean>read(view -> view.services().isEmpty())).isTrue();
    }

    @Test
    void refusesWhatTheManagersMemoryDoesNotHold() {
        var tooSmall = new FileOps(cluster.store, cluster.log, 8L * CONTENT.length() - 1);
        assertThatThrownBy(() -> tooSmall.create(spec(FileKind.SECRET, "first")))
                .hasFieldOrPropertyWithValue("code", ControlProblem.FILES_TOO_LARGE);
        var few = new FileOps(cluster.store, cluster.log, 8L * CONTENT.length());
        String first = few.create(spec(FileKind.SECRET, "first"));

        assertThatThrownBy(() -> few.create(spec(FileKind.CONFIG, "second")))
                .hasFieldOrPropertyWithValue("code", ControlProblem.FILES_TOO_LARGE)
                .hasMessageEndingWith("config second needs 28B");

        few.remove(first);
        assertThat(file(few.create(spec(FileKind.CONFIG, "second"))).name()).isEqualTo("second");
    }
}
