package belt.operations.applications.bind;

import belt.model.DatabaseFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Guesses the purpose of a bind that does not declare its kind.
final class BindHeuristics {
    private static final Set<String> PLACEHOLDERS =
            Set.of(".gitkeep", ".keep", ".gitignore", ".DS_Store");
    private static final Pattern DATA_SOURCE =
            Pattern.compile("(?i).*/([^/]*[-_.]|pg|db|app)?(data|uploads?|logs?|backups?|storage)");
    private static final Pattern DATA_TARGET =
            Pattern.compile("/var/lib/[^/]+(/data)?/?|/data/db/?");
    private static final Pattern CONFIG_TARGET = Pattern.compile("/etc/.*|/docker-entrypoint.*");
    private static final Pattern FILE_NAME =
            Pattern.compile(
                    ".*/([^/]+\\.(?!d$)[A-Za-z][A-Za-z0-9]*|[A-Z][a-z]+file|\\.env|\\.ht\\w+)");

    private BindHeuristics() {}

    static boolean namesFile(Bind bind) {
        return FILE_NAME.matcher(bind.source().toString()).matches()
                && (FILE_NAME.matcher(bind.mount().target()).matches() || bind.mount().readOnly());
    }

    static boolean isData(Bind bind) {
        Path source = bind.source();
        if (isEmpty(source)) {
            return true;
        }
        if (!Files.isDirectory(source)) {
            return DatabaseFiles.isDatabase(source.toString())
                    || source.toString().endsWith(".log")
                    || source.endsWith("acme.json");
        }
        String target = bind.mount().target();
        return DatabaseFiles.MARKERS.stream().map(source::resolve).anyMatch(Files::exists)
                || DATA_TARGET.matcher(target).matches()
                || (DATA_SOURCE.matcher(bind.relative(source)).matches()
                        && !CONFIG_TARGET.matcher(target).matches());
    }

    /// Whether a path is missing or has no content.
    static boolean isEmpty(Path path) {
        try (Stream<Path> files = Files.walk(path.toRealPath())) {
            return Files.isDirectory(path)
                    ? files.allMatch(each ->
                            Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)
                                    || PLACEHOLDERS.contains(String.valueOf(each.getFileName())))
                    : Files.size(path) == 0;
        } catch (IOException | UncheckedIOException e) {
            return e instanceof NoSuchFileException;
        }
    }
}
