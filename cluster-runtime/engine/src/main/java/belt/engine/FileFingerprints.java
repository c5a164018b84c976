package belt.engine;

import belt.core.Sha256;
import belt.core.json.JsonObject;
import belt.model.ComposeContainer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Takes the fingerprints of a container's read-only files and secrets.
final class FileFingerprints {
    /// The node must answer a survey within seconds.
    private static final long MAX_BYTES = 64 << 20;

    private static final String SECRETS = "run/secrets";

    private FileFingerprints() {}

    /// By their paths in the container. A file that cannot be read is missing.
    static Map<String, String> of(JsonObject container, List<ComposeContainer.Data> mounts) {
        var files = new TreeMap<String, Path>();
        long pid = container.number("State", "Pid");
        if (pid > 0) {
            // Compose copies a secret into the container if it comes from a variable.
            secrets(Path.of("/proc/" + pid + "/root"))
                    .forEach(file -> files.put("/" + SECRETS + "/" + file.getFileName(), file));
        }
        mounts.stream()
                .filter(mount -> mount.isBind() && !mount.writable())
                .forEach(mount -> files.put(mount.target(), Path.of(mount.source())));
        var fingerprints = new TreeMap<String, String>();
        files.forEach((target, file) -> {
            try {
                if (Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES) {
                    fingerprints.put(
                            target,
                            ComposeContainer.fingerprint(
                                    container.text("Id"),
                                    // Files in /proc have no size, and may have no end.
                                    Files.size(file) == 0
                                            ? Sha256.ofText("")
                                            : Sha256.ofFile(file)));
                }
            } catch (IOException _) {
                // The adoption says that it cannot compare the file.
            }
        });
        return fingerprints;
    }

    /// Follows no link, which would lead to the node's own files.
    private static List<Path> secrets(Path root) {
        if (Files.isSymbolicLink(root.resolve("run"))
                || Files.isSymbolicLink(root.resolve(SECRETS))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(root.resolve(SECRETS))) {
            return files.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }
}
