package belt.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.bind.AdoptedContent;
import belt.core.BeltException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdoptedRestoreTest {
    @TempDir private Path root;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void restoresIntoTheOriginalAndRetainsItsContent(int renamesBeforeACrash) throws Exception {
        Path data = Files.createDirectories(root.resolve("volumes/v/_data"));
        Path original = Files.createDirectories(root.resolve("srv/uploads")).toRealPath();
        Path copy = root.resolve("copy");
        Files.writeString(original.resolve("file"), "present");
        Files.writeString(
                Files.createDirectories(copy.resolve("content")).resolve("file"), "snapshot");
        new AdoptedContent(data).attach(original);
        var restore = new AdoptedRestore(data, original, List.of(original), "1");

        restore.prepare(copy);
        assertThat(original.resolve("file")).hasContent("present");
        if (renamesBeforeACrash > 0) {
            Files.move(original, Path.of(original + ".replaced-1"));
        }
        if (renamesBeforeACrash > 1) {
            Files.move(Path.of(original + ".belt-restore-v", "1"), original);
        }
        restore.exchange(copy);

        assertThat(original.resolve("file")).hasContent("snapshot");
        assertThat(copy.resolve("content").toRealPath()).isEqualTo(original);
        assertThat(data.resolve("content/file")).hasContent("present");
        assertThat(root.resolve("srv").toFile().list()).containsExactly("uploads");
    }

    @Test
    void aDiscardedCopyLeavesOnlyTheOriginal() throws Exception {
        Path original = Files.createDirectories(root.resolve("srv/uploads"));
        Path copy = root.resolve("copy");
        Files.writeString(
                Files.createDirectories(copy.resolve("content")).resolve("file"), "snapshot");
        var restore =
                new AdoptedRestore(
                        root.resolve("volumes/v/_data"), original, List.of(original), "1");
        restore.prepare(copy);

        restore.discard().emptyTrash();

        assertThat(root.resolve("srv").toFile().list()).containsExactly("uploads");
        assertThat(copy.resolve("content/file")).hasContent("snapshot");
    }

    @Test
    void neverReplacesTheDataOfAnotherVolume() {
        Path app = root.resolve("app");
        var restore =
                new AdoptedRestore(
                        root.resolve("volumes/v/_data"), app, List.of(app, app.resolve("db")), "1");
        assertThatThrownBy(restore::requireReplaceable).isInstanceOf(BeltException.Conflict.class);
    }
}
