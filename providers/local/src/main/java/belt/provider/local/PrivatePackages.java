package belt.provider.local;

import belt.core.BeltException;
import belt.core.shell.ShellScript;
import belt.linux.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Packages of the host's distribution that are unpacked into a cache, because installing them could remove or replace
/// the user's software.
///
/// @param names a package, followed by packages to add if the distribution has them
/// @param required whether machines are unusable without them
record PrivatePackages(HostSystem host, List<String> names, boolean required) {
    Path cache() {
        return host.root().resolve("var/cache/belt-local").resolve(names.getFirst());
    }

    /// Whether the cache is complete, and from the host's current release.
    boolean isThere() {
        try {
            return Files.readString(cache().resolve("release")).strip().equals(host.name());
        } catch (IOException e) {
            return false;
        }
    }

    /// Fills the cache unless that was done.
    void download(Duration timeout) throws InterruptedException {
        String name = "unpack-packages.sh";
        String script = ShellScript.load(PrivatePackages.class, name).text();
        var words =
                new ArrayList<>(List.of("sh", "-c", script, name, cache().toString(), host.name()));
        words.addAll(names);
        try {
            Command.of(words).within(timeout).output();
        } catch (BeltException.OperationFailed e) {
            if (required) {
                throw new BeltException.OperationFailed(
                                LocalProblem.IMAGE_FAILED,
                                "cannot download " + names.getFirst() + " to " + cache(),
                                e)
                        .withDetail(String.valueOf(e.getMessage()));
            }
        }
    }

    /// Adds the packages and their dependencies to a base, except those that it already has.
    void copyTo(Path base, Set<String> present) throws IOException, InterruptedException {
        try (Stream<Path> packages = Files.list(cache().resolve("packages"))) {
            for (Path files : packages.sorted().toList()) {
                if (!present.contains(String.valueOf(files.getFileName()))) {
                    // A package's /lib is a directory, and must not replace the base's link.
                    String copy =
                            "tar -C \"$0\" -cf - . | tar -C \"$1\" --keep-directory-symlink -xpf -";
                    Command.of(
                                    "bash",
                                    "-o",
                                    "pipefail",
                                    "-c",
                                    copy,
                                    files.toString(),
                                    base.toString())
                            .within(Duration.ofMinutes(10))
                            .output();
                }
            }
        }
    }
}
