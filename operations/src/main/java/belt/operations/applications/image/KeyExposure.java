package belt.operations.applications.image;

import belt.core.BeltException;
import belt.core.ShellWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// An ignore file that lets an ordinary `docker build` copy the cluster's keys into an image.
///
/// @param ignoreFile need not exist
/// @param pattern the line that excludes the keys
public record KeyExposure(Path context, Path ignoreFile, String pattern) {
    private static final String IGNORE = ".dockerignore";
    private static final int SEARCH_DEPTH = 3;
    private static final Pattern BUILD_FILE =
            Pattern.compile("(?i)(.*\\.)?(docker|container)file([._-].*)?|.*\\.dockerignore");

    /// Checks the likely build contexts: the project directory, and the directories above it in its Git repository.
    ///
    /// @param keys the `.belt` directory, which need not exist yet
    public static List<KeyExposure> list(Path keys) {
        Path project = Objects.requireNonNull(keys.getParent());
        List<Path> upwards = Stream.iterate(project, Objects::nonNull, Path::getParent).toList();
        Path top =
                upwards.stream()
                        .filter(each -> Files.exists(each.resolve(".git")))
                        .findFirst()
                        .orElse(project);
        List<Path> own = buildFiles(project, SEARCH_DEPTH);
        var found = new ArrayList<KeyExposure>();
        for (Path context : upwards) {
            List<Path> files =
                    context.equals(project)
                            ? own
                            : context.startsWith(top)
                                    ? buildFiles(context, 1)
                                    : Stream.of(context.resolve("Dockerfile"))
                                            .filter(Files::exists)
                                            .toList();
            if (!files.isEmpty()) {
                find(keys, context).ifPresent(found::add);
            }
            // BuildKit reads a Dockerfile's own ignore file instead of the context's.
            files.stream()
                    .filter(file -> file.toString().endsWith(IGNORE) && !file.endsWith(IGNORE))
                    .forEach(file -> find(keys, context, file).ifPresent(found::add));
        }
        return found;
    }

    /// Checks one build context.
    public static Optional<KeyExposure> find(Path keys, Path context) {
        return find(keys, context, context.resolve(IGNORE));
    }

    private static Optional<KeyExposure> find(Path keys, Path context, Path file) {
        if (!keys.startsWith(context)) {
            return Optional.empty();
        }
        Path relative = context.relativize(keys);
        try {
            DockerIgnore rules = DockerIgnore.parse(file, read(file));
            if (Stream.of("id_ed25519", "pki/ca-key.pem", "certs/key.pem")
                    .allMatch(key -> rules.excludes(relative + "/cluster/" + key))) {
                return Optional.empty();
            }
        } catch (IOException | BeltException.InvalidInput _) {
            return Optional.empty(); // Docker does not build with this file either.
        }
        return Optional.of(
                new KeyExposure(
                        context,
                        file,
                        (relative.getNameCount() > 1 ? "**/" : "") + keys.getFileName()));
    }

    private static List<Path> buildFiles(Path directory, int depth) {
        var found = new ArrayList<Path>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                String name = entry.getFileName().toString();
                if (BUILD_FILE.matcher(name).matches()) {
                    found.add(entry);
                } else if (depth > 1
                        && !Set.of(".belt", ".git", "node_modules").contains(name)
                        && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    found.addAll(buildFiles(entry, depth - 1));
                }
            }
        } catch (IOException | UncheckedIOException _) {
            // Docker cannot read a Dockerfile from there either.
        }
        return found;
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file)
                ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                : "";
    }

    /// Appends the pattern, so that it overrides earlier exceptions.
    public void fix() throws IOException {
        String before = read(ignoreFile);
        Files.writeString(
                ignoreFile,
                (before.isEmpty() || before.endsWith("\n") ? "" : "\n") + pattern + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /// A shell command with the effect of {@link #fix}.
    public String command() {
        return "printf '\\n"
                + pattern
                + "\\n' >> "
                + ShellWords.join(List.of(ignoreFile.toString()));
    }
}
