package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Secret;
import belt.daemon.membership.ManagerRole;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.state.AutoscalerCredentials;
import belt.pki.storage.DataKey;
import belt.store.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Rotation of the log key and the data key.
class EncryptionKeysTest {
    private static final Bytes CONTENT = Bytes.of(new byte[] {1, 2, 3});

    @AutoClose private final TestCluster cluster = TestCluster.start(1, 0);
    private final TestNode first = cluster.leader();

    @Test
    void onlyTheNewDataKeyDecryptsAndVersionsStay() {
        String id = createSecret("password");
        first.api()
                .resources()
                .ensureSecret(
                        AutoscalerCredentials.KIND,
                        AutoscalerCredentials.nameFor(Secret.of("token")),
                        new AutoscalerCredentials(),
                        Secret.of("token"));
        StoredFile before = file(id);
        StoredResource resourceBefore = cluster.store().read(View::sealedResources).getFirst();
        DataKey old = dataKey();

        first.api().cluster().rotateDataKey();

        StoredResource resource = cluster.store().read(View::sealedResources).getFirst();
        assertThat(file(id).meta()).isEqualTo(before.meta());
        assertThat(resource.meta()).isEqualTo(resourceBefore.meta());
        assertThat(dataKey().open(file(id).sealed(), id)).isEqualTo(CONTENT);
        assertThat(dataKey().open(resource.sealed(), resource.secretId()).toArray())
                .asString()
                .isEqualTo("token");
        assertThat(dataKey().open(before.sealed(), id)).as("a concurrent write").isEqualTo(CONTENT);
        assertThatThrownBy(() -> old.open(file(id).sealed(), id))
                .hasMessageContaining("cannot be decrypted");
        assertThatThrownBy(() -> old.open(resource.sealed(), resource.secretId()))
                .hasMessageContaining("cannot be decrypted");
    }

    @Test
    void managersJoinAndRestartInTheMiddleOfALogKeyRotation() throws IOException {
        DataKey key = DataKey.create(new SecureRandom());
        assertThatThrownBy(() -> first.api().cluster().addLogKey(Secret.of("short"), true))
                .isInstanceOf(BeltException.InvalidInput.class);
        assertThat(first.api().cluster().addLogKey(key.text(), false)).isTrue();
        TestNode second = cluster.addManager();
        String earlier = createSecret("earlier");

        first.api().cluster().addLogKey(key.text(), true);

        try (Stream<Path> files = Files.walk(ManagerRole.folder(first.config()))) {
            byte[] snapshot =
                    Files.readAllBytes(
                            files.filter(file -> file.toString().matches(".*/snapshot\\.\\d+_\\d+"))
                                    .findFirst()
                                    .orElseThrow());
            assertThat(key.open(Arrays.copyOfRange(snapshot, 1, snapshot.length), "log"))
                    .isNotEmpty();
        }
        String later = createSecret("later");
        for (TestNode node : List.of(second, first)) {
            node.restart();
            Await.until(
                    "the log is readable",
                    () ->
                            node.manager()
                                    .store()
                                    .read(view ->
                                            view.file(earlier).isPresent()
                                                    && view.file(later).isPresent()));
        }
    }

    private String createSecret(String name) {
        return first.api()
                .files()
                .create(new FileSpec(FileKind.SECRET, name, Map.of(), "", CONTENT));
    }

    private StoredFile file(String id) {
        return cluster.store().read(view -> view.file(id)).orElseThrow();
    }

    private DataKey dataKey() {
        return cluster.store()
                .read(view -> DataKey.of(Objects.requireNonNull(view.cluster()).dataKey()));
    }
}
