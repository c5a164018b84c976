package belt.cli.command;

import belt.core.BeltException;
import belt.operations.up.clusterfile.ClusterFileKeys;
import belt.operations.up.clusterfile.ClusterTemplate;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.file.OperatorFile;
import belt.operations.workspace.state.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds cluster files. A file is parsed only if its text has one of the keys that the caller asks for.
public final class ClusterFiles {
    private static final int MAX_SCANNED_BYTES = 1 << 18;

    private ClusterFiles() {}

    /// A directory's default cluster file.
    ///
    /// @throws BeltException.InvalidInput if it has both a plain file and a template
    public static Optional<Path> findIn(Path directory) {
        var found = new ArrayList<Path>();
        for (String name : ClusterTemplate.NAMES) {
            if (Files.exists(directory.resolve(name))) {
                found.add(directory.resolve(name));
            }
        }
        if (found.size() > 1 && found.getLast().toString().endsWith(".peb")) {
            throw new BeltException.InvalidInput(
                    FileProblem.DUPLICATE,
                    "%s has both %s and %s"
                            .formatted(
                                    directory,
                                    found.getFirst().getFileName(),
                                    found.getLast().getFileName()));
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst());
    }

    /// The default cluster file of a directory or its parents, up to the one that has `.belt`.
    static Optional<Path> findAbove(Path directory) {
        for (Path at = directory; at != null; at = at.getParent()) {
            Optional<Path> file = findIn(at);
            if (file.isPresent() || Files.isDirectory(at.resolve(Workspace.FOLDER))) {
                return file;
            }
        }
        return Optional.empty();
    }

    public static ClusterTemplate read(Call call, Path file) {
        return parse(call, file, OperatorFile.text(file));
    }

    private static ClusterTemplate parse(Call call, Path file, String text) {
        return new ClusterTemplate(
                file.toString(),
                text,
                call.io().environment()::deploymentVariable,
                call.out()::warnOnce);
    }

    /// Empty if the file mentions none of the keys.
    static Optional<ClusterTemplate> readIfMentions(Call call, Path file, List<String> keys) {
        String text = OperatorFile.text(file);
        for (String key : keys) {
            if (text.contains(key)) {
                return Optional.of(parse(call, file, text));
            }
        }
        return Optional.empty();
    }

    /// The cluster files with other names, such as `staging.yaml`, that have settings for `belt compose`.
    static List<ClusterTemplate> listOthers(Call call, Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(ClusterFiles::hasSettings)
                    .sorted()
                    .map(file -> read(call, file))
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static boolean hasSettings(Path file) {
        String name = file.getFileName().toString();
        if (!(name.endsWith(".yaml") || name.endsWith(".yml") || name.endsWith(".peb"))
                || ClusterTemplate.NAMES.contains(name)) {
            return false;
        }
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > MAX_SCANNED_BYTES) {
                return false;
            }
            String text = "\n" + OperatorFile.text(file);
            return text.contains("\ncluster:")
                    && text.contains("\nmachines:")
                    && ClusterFileKeys.SETTINGS.stream()
                            .anyMatch(key -> text.contains("\n" + key + ":"));
        } catch (IOException | BeltException _) {
            return false; // not one of belt's files
        }
    }
}
