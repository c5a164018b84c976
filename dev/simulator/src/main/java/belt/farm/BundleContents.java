package belt.farm;

import belt.core.Sha256;
import belt.core.tar.TarInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPInputStream;

/// The files of the real node bundles, which simulated machines report as installed. Thread-safe.
final class BundleContents {
    /// @param checksums the output of `sha256sum` for all files
    /// @param files the content of the start script, of belt's own jars and of the files that identify the build
    record Contents(String checksums, Map<String, byte[]> files) {
        /// A start script that does not run Java stands for a broken release.
        boolean canStart() {
            return text("bin/beltd").contains("belt.daemon.Beltd");
        }

        String text(String path) {
            return new String(files.getOrDefault(path, new byte[0]), StandardCharsets.UTF_8);
        }
    }

    private final List<Path> directories;
    private final Map<String, Contents> versions = new ConcurrentHashMap<>();

    BundleContents(List<Path> directories) {
        this.directories = List.copyOf(directories);
    }

    /// Reads the bundles that exist now, so that no measured command waits for it.
    void readAll() throws IOException {
        for (Path directory : directories.stream().filter(Files::exists).toList()) {
            try (var archives =
                    Files.newDirectoryStream(
                            directory, "beltd-*-linux-" + MachineFacts.ARCHITECTURE + ".tar.gz")) {
                archives.forEach(each ->
                        of(each.getFileName().toString().replaceAll("^beltd-|-linux-.*", "")));
            }
        }
    }

    Contents of(String version) {
        return versions.computeIfAbsent(version, this::read);
    }

    private Contents read(String version) {
        String name = "beltd-" + version + "-linux-" + MachineFacts.ARCHITECTURE + ".tar.gz";
        Path archive =
                directories.stream()
                        .map(each -> each.resolve(name))
                        .filter(Files::exists)
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalStateException(name + " is not in " + directories));
        var checksums = new StringBuilder();
        var files = new HashMap<String, byte[]>();
        try (var in = new GZIPInputStream(Files.newInputStream(archive), 1 << 16)) {
            var tar = new TarInput(in);
            for (var next = tar.nextFile(); next.isPresent(); next = tar.nextFile()) {
                byte[] content = tar.readAllBytes();
                checksums
                        .append(Sha256.ofBytes(content))
                        .append("  ./")
                        .append(next.get())
                        .append('\n');
                if (next.get().matches("SETUP|bin/beltd|lib/commit|lib/belt.*\\.jar")) {
                    files.put(next.get(), content);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Contents(checksums.toString(), files);
    }
}
