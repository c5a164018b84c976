package belt.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.model.VolumeIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodePathTest {
    @Test
    void aClaimNamesItsPath() throws IOException {
        assertThat(NodePath.of("shop_bind-host-absent__my_20media_5F1").path())
                .isEqualTo(Path.of("/absent/my media_1"));
    }

    @Test
    void onlyASealedCopyReplacesThePathAndThePreviousContentStays(@TempDir Path directory)
            throws Exception {
        var media = new NodePath(directory.resolve("srv/media"));
        List<VolumeIdentity> copies = List.of(VolumeIdentity.create(), VolumeIdentity.create());
        for (VolumeIdentity each : copies) {
            Files.writeString(Path.of(media.stage(each).directory(), "file"), each.copy());
            assertThatThrownBy(() -> media.activate(each)).isInstanceOf(IOException.class);
            media.seal(each);
            media.activate(each);
            media.activate(each);
            media.discard(each).emptyTrash();
            assertThat(media.path().resolve("file")).hasContent(each.copy());
        }
        assertThat(Path.of(media.path() + ".replaced-" + copies.getLast().copy(), "file"))
                .hasContent(copies.getFirst().copy());
        assertThat(directory.resolve("srv").toFile().list()).hasSize(2);
    }

    @Test
    void anActivationThatStoppedBeforeTheExchangeIsRepeated(@TempDir Path directory)
            throws Exception {
        var media = new NodePath(Files.createDirectory(directory.resolve("media")));
        Files.writeString(media.path().resolve("file"), "old");
        VolumeIdentity copy = VolumeIdentity.create();
        Files.writeString(Path.of(media.stage(copy).directory(), "file"), "new");
        media.seal(copy);
        media.activate(copy);
        Path replaced = Path.of(media.path() + ".replaced-" + copy.copy());
        Path aside = Files.move(replaced, directory.resolve("aside"));
        Files.move(media.path(), replaced);
        Files.move(aside, media.path());

        media.activate(copy);

        assertThat(media.path().resolve("file")).hasContent("new");
        assertThat(replaced.resolve("file")).hasContent("old");
    }
}
