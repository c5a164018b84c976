package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `-Dbelt.seeds=N` runs more seeds.
class TreeCopyTest {
    private static final int LARGE = 5 << 20;

    @TempDir private Path folder;

    /// Its `sync` does nothing, and its clock makes every file that is older than a tick of the kernel's clock count as flushed.
    private Programs programs() throws IOException {
        Path sync =
                Files.writeString(
                        Files.createDirectories(folder.resolve("bin")).resolve("sync"),
                        "#!/bin/sh\n");
        Files.setPosixFilePermissions(sync, PosixFilePermissions.fromString("rwx------"));
        return new Programs(
                folder,
                Map.of("PATH", sync.getParent() + ":/usr/bin:/bin"),
                Deadline.in(Duration.ofMinutes(5)),
                () -> Instant.now().plus(Capture.TIME_MARGIN).minusMillis(20));
    }

    private static void awaitRest() throws InterruptedException {
        Deadline.in(Duration.ofMillis(30)).pause(Duration.ofMillis(30));
    }

    /// Types, permissions, times, contents, and which names belong to one file.
    static Map<String, String> portrait(Path root) throws IOException {
        var lines = new TreeMap<String, String>();
        var firstNames = new HashMap<Object, String>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.sorted().toList()) {
                String name = root.relativize(path).toString();
                Map<String, Object> found =
                        Files.readAttributes(
                                path,
                                "unix:mode,lastModifiedTime,fileKey",
                                LinkOption.NOFOLLOW_LINKS);
                Object content =
                        Files.isSymbolicLink(path)
                                ? Files.readSymbolicLink(path)
                                : Files.isDirectory(path)
                                        ? ""
                                        : Arrays.hashCode(Files.readAllBytes(path));
                lines.put(
                        name,
                        List.of(
                                        found.get("mode"),
                                        found.get("lastModifiedTime"),
                                        content,
                                        firstNames.computeIfAbsent(found.get("fileKey"), _ -> name))
                                .toString());
            }
        }
        return lines;
    }

    private static void change(Path data, Random random) throws IOException {
        List<Path> all;
        try (Stream<Path> paths = Files.walk(data)) {
            all = paths.sorted().toList();
        }
        List<Path> directories =
                all.stream()
                        .filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
                        .toList();
        Path fresh =
                directories
                        .get(random.nextInt(directories.size()))
                        .resolve("f" + random.nextInt(4));
        Path old = all.get(random.nextInt(all.size()));
        boolean regular = Files.isRegularFile(old, LinkOption.NOFOLLOW_LINKS);
        if (Files.notExists(fresh, LinkOption.NOFOLLOW_LINKS) && random.nextBoolean()) {
            switch (random.nextInt(6)) {
                case 0, 1 -> Files.createDirectory(fresh);
                case 2 -> Files.createSymbolicLink(fresh, data.relativize(old).resolve("."));
                case 3 -> Files.writeString(fresh, "text" + random.nextInt(10));
                default -> {
                    if (regular && random.nextBoolean()) {
                        Files.createLink(fresh, old);
                    } else if (!fresh.startsWith(old)) {
                        Files.move(old, fresh);
                    }
                }
            }
        } else if (regular) {
            FileTime modified = Files.getLastModifiedTime(old);
            try (var file = new RandomAccessFile(old.toFile(), "rw")) {
                switch (random.nextInt(5)) {
                    case 0 -> Files.delete(old);
                    case 1 ->
                            file.setLength(
                                    Math.max(1, file.length() + random.nextInt(-300_000, 300_000)));
                    case 2 -> Files.setAttribute(old, "unix:mode", 0600 | random.nextInt(0100));
                    default -> {
                        file.seek(random.nextLong(file.length()));
                        file.write(random.nextInt());
                        Files.setLastModifiedTime(old, modified); // only the change time tells
                    }
                }
            }
        }
    }

    @Test
    void theLastPassMakesTheCopyExactWhateverHasChanged() throws Exception {
        for (int seed = 1; seed <= Integer.getInteger("belt.seeds", 4); seed++) {
            var random = new Random(seed * 7919L);
            Path data = Files.createDirectories(folder.resolve(seed + "/_data"));
            Path copy = Files.createDirectory(folder.resolve(seed + "/copy"));
            var large = new byte[LARGE];
            random.nextBytes(large);
            Files.write(data.resolve("large"), large);
            var tree = new TreeCopy(data, copy, 2 * LARGE);
            for (int pass = random.nextInt(2); pass < 3; pass++) {
                for (int i = 0; i < 40; i++) {
                    change(data, random);
                }
                if (pass < 2) {
                    awaitRest();
                    tree.copyLive(programs());
                }
            }

            tree.copyStill(programs());

            assertThat(portrait(copy)).as("seed %d", seed).isEqualTo(portrait(data));
        }
    }

    @Test
    void thePauseLeavesUnchangedFilesAloneAndPatchesLargeOnes() throws Exception {
        Path data = Files.createDirectories(folder.resolve("volume/_data"));
        Path copy = Files.createDirectory(folder.resolve("copy"));
        Files.writeString(data.resolve("still"), "still");
        Files.write(data.resolve("table"), new byte[LARGE]);
        var tree = new TreeCopy(data, copy, LARGE);
        awaitRest();
        tree.copyLive(programs());
        Object written = Files.getAttribute(copy.resolve("still"), "unix:ctime");

        try (var table = new RandomAccessFile(data.resolve("table").toFile(), "rw");
                var copied = new RandomAccessFile(copy.resolve("table").toFile(), "r")) {
            table.write(7);
            tree.copyStill(programs());

            assertThat(copied.read()).as("the same file has the new byte").isEqualTo(7);
        }
        assertThat(Files.getAttribute(copy.resolve("still"), "unix:ctime")).isEqualTo(written);
        assertThat(portrait(copy)).isEqualTo(portrait(data));
    }
}
