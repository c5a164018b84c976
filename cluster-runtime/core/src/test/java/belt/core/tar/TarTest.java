package belt.core.tar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.testkit.Fuzz;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Against GNU tar.
class TarTest {
    private static final String LONG = "ü".repeat(60) + "/" + "n".repeat(200);

    @TempDir private Path folder;

    private byte[] run(String script) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder("sh", "-ec", script).directory(folder.toFile()).start();
        byte[] out = process.getInputStream().readAllBytes();
        assertThat(process.waitFor()).as(script).isZero();
        return out;
    }

    private static Map<String, String> files(byte[] archive) throws IOException {
        var tar = new TarInput(new ByteArrayInputStream(archive));
        var files = new HashMap<String, String>();
        for (Optional<String> name = tar.nextFile(); name.isPresent(); name = tar.nextFile()) {
            files.put(name.get(), new String(tar.readAllBytes(), StandardCharsets.UTF_8));
        }
        return files;
    }

    private static byte[] sample() throws IOException {
        var out = new ByteArrayOutputStream();
        var tar = new TarOutput(out);
        tar.folder("bin", 0750, Instant.EPOCH);
        tar.file(
                "bin/run",
                0755,
                Instant.ofEpochSecond(1_700_000_000),
                1,
                new ByteArrayInputStream(new byte[] {'a'}));
        tar.file(LONG, new byte[] {'b'});
        tar.link("link", LONG, Instant.EPOCH);
        tar.finish();
        return out.toByteArray();
    }

    @Test
    void tarReadsWhatIsWritten() throws Exception {
        Files.write(folder.resolve("a.tar"), sample());
        assertThat(run("tar -xpf a.tar; stat -c '%a %Y' bin/run; cat bin/run link"))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("755 1700000000\nab");
        assertThat(files(sample())).isEqualTo(Map.of("bin/run", "a", LONG, "b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gnu", "ustar", "pax"})
    void readsWhatTarWrites(String format) throws Exception {
        String name = "d".repeat(90) + "/" + "f".repeat(90);
        byte[] archive =
                run(
                        "mkdir d; mkdir $(dirname %1$s); printf x >%1$s; : >empty; ln -s empty link; tar -c --format=%2$s d %1$s link empty"
                                .formatted(name, format));
        assertThat(files(archive)).isEqualTo(Map.of(name, "x", "empty", ""));
    }

    @Test
    void anArchiveThatIsCutOffIsNoWholeOne() throws IOException {
        byte[] whole = sample();
        for (int length = 0; length < whole.length - 512; length += 64) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> files(part)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void damagedArchivesAreRefusedOrRead() throws Exception {
        Fuzz.bytes(List.of(sample()), IOException.class).decode(TarTest::files);
    }
}
