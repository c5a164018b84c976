package belt.operations.applications.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.tar.TarEntry;
import belt.core.tar.TarOutput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExtractionTest {
    @TempDir private Path root;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final TarOutput tar = new TarOutput(bytes);

    private void extract() throws IOException {
        tar.finish();
        extract(bytes.toByteArray());
    }

    private void extract(byte[] archive) throws IOException {
        new Extraction(root.resolve("copy"), _ -> true).run(new ByteArrayInputStream(archive));
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "."})
    void restoresALocalTreeUnderAnotherName(String rootName) throws IOException {
        Path source = root.resolve("source");
        Files.writeString(Files.createDirectories(source.resolve("sub")).resolve("a b"), "text");
        Files.createSymbolicLink(source.resolve("link"), Path.of("sub/a b"));
        Files.setAttribute(source.resolve("sub/a b"), "unix:mode", 04750);
        LocalTree.scan(source, _ -> true).write(bytes, rootName);
        extract(bytes.toByteArray());
        assertThat(root.resolve("copy/link")).isSymbolicLink().hasContent("text");
        assertThat(Files.getAttribute(root.resolve("copy/sub/a b"), "unix:mode"))
                .isEqualTo(0100750);
    }

    @ParameterizedTest
    @ValueSource(strings = {"data/../stray", "../stray", "stray", "/stray", "data/up/stray"})
    void writesNothingOutsideTheDestination(String name) throws IOException {
        tar.folder("data", 0755, Instant.EPOCH);
        tar.link("data/up", "..", Instant.EPOCH);
        tar.file(name, new byte[1]);
        assertThatThrownBy(this::extract).hasMessageContaining("leads outside");
        assertThat(root.resolve("stray")).doesNotExist();
    }

    @Test
    void replacesALinkInsteadOfItsTarget() throws IOException {
        Path other = Files.writeString(root.resolve("other"), "mine");
        tar.folder("data", 0755, Instant.EPOCH);
        tar.link("data/file", other.toString(), Instant.EPOCH);
        tar.file("data/file", new byte[1]);
        extract();
        assertThat(other).hasContent("mine");
        assertThat(root.resolve("copy/file")).hasSize(1);
    }

    @Test
    void anInterruptedDownloadKeepsThePreviousFile() throws IOException {
        Path backup = Files.writeString(root.resolve("copy"), "yesterday");
        tar.file("dump", new byte[5000]);
        assertThatThrownBy(() -> extract(Arrays.copyOf(bytes.toByteArray(), 2000)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Truncated");
        assertThat(backup).hasContent("yesterday");
        assertThat(root.toFile().list()).containsExactly("copy");
    }

    @Test
    void theKeysOfAClusterAreNeitherSentNorReplaced() throws IOException {
        Path key =
                Files.writeString(
                        Files.createDirectories(root.resolve("copy/.belt")).resolve("key"), "mine");
        assertThat(LocalTree.scan(root, _ -> true).entries())
                .extracting(TarEntry::name)
                .containsExactly("", "copy");

        tar.folder("data", 0755, Instant.EPOCH);
        tar.file("data/.belt/key", new byte[1]);
        extract();
        assertThat(key).hasContent("mine");
    }
}
