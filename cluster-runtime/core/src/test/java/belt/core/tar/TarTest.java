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
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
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

    @ParameterizedTest
    @ValueSource(strings = {"gnu", "pax"})
    void keepsALargeOwner(String format) throws Exception {
        byte[] archive =
                run(
                        ": >f; tar -c --owner=a:1000680000 --group=b:3000000 --format="
                                + format
                                + " f");
        TarEntry entry = new TarInput(new ByteArrayInputStream(archive)).next().orElseThrow();
        assertThat(List.of(entry.uid(), entry.gid())).containsExactly(1_000_680_000, 3_000_000);
    }

    @Test
    void knowsWhereTheContentOfAnEntryBegins() throws IOException {
        byte[] archive = sample();
        var tar = new TarInput(new ByteArrayInputStream(archive));
        var found = new StringBuilder();
        while (tar.nextFile().isPresent()) {
            found.append((char) archive[(int) tar.contentOffset()]);
        }
        assertThat(found).hasToString("ab");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gnu", "pax"})
    void readsPastSparseFilesAndHardLinks(String format) throws Exception {
        byte[] archive =
                run(
                        "for i in $(seq 30); do truncate -s ${i}00K holes; printf x >>holes; done; printf a >a; ln a b; printf z >z;"
                                + " tar -cS --format=%s holes a b z".formatted(format));
        assertThat(files(archive))
                .containsEntry("a", "a")
                .containsEntry("z", "z")
                .doesNotContainKey("b");
    }

    @Test
    void refusesOtherFilesAndHeadersThatWouldFillTheMemory() throws Exception {
        var huge = new ByteArrayOutputStream();
        var tar = new TarOutput(huge);
        tar.file("n".repeat(100_000), new byte[0]);
        tar.finish();
        byte[] damaged = sample();
        damaged[0] ^= 1;
        for (byte[] archive : List.of(huge.toByteArray(), damaged, run("seq 1000"))) {
            assertThatThrownBy(() -> files(archive)).hasMessage("it is not a complete tar archive");
        }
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

    @ParameterizedTest
    @ValueSource(strings = {"gnu", "pax"})
    void aGeneratedTreeSurvivesReadingAndWriting(String format) throws Exception {
        long seed = System.nanoTime();
        var random = new Random(seed);
        var directories = new ArrayList<>(List.of(Files.createDirectory(folder.resolve("in"))));
        List<String> endings = List.of("", " a", "\n12 size=1\n", "=", "\\");
        for (int i = 0; i < 150; i++) {
            String name =
                    i
                            + "n".repeat(random.nextInt(140))
                            + endings.get(random.nextInt(endings.size()));
            Path path = directories.get(random.nextInt(directories.size())).resolve(name);
            switch (random.nextInt(4)) {
                case 0 -> directories.add(Files.createDirectory(path));
                case 1 -> Files.createSymbolicLink(path, Path.of("to" + name));
                default -> {
                    byte[] content =
                            new byte[Math.max(0, 512 * random.nextInt(3) + random.nextInt(-1, 2))];
                    random.nextBytes(content);
                    Files.setAttribute(
                            Files.write(path, content), "unix:mode", 0400 | random.nextInt(01000));
                    Files.setLastModifiedTime(path, FileTime.fromMillis(random.nextLong(1L << 40)));
                }
            }
        }
        var in =
                new TarInput(
                        new ByteArrayInputStream(run("tar -c -C in --format=" + format + " .")));
        try (var file = Files.newOutputStream(folder.resolve("copy.tar"))) {
            var out = new TarOutput(file);
            for (var entry = in.next(); entry.isPresent(); entry = in.next()) {
                out.copy(entry.get(), in);
            }
            out.finish();
        }

        run("mkdir out; tar -xpf copy.tar -C out");
        String canonical = "tar -c --format=gnu --sort=name -C %s . | sha256sum";
        assertThat(run(canonical.formatted("out")))
                .as("seed %d", seed)
                .isEqualTo(run(canonical.formatted("in")));
    }
}
