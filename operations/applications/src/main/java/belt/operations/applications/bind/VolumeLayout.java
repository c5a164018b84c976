package belt.operations.applications.bind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which paths of a project are volumes. A path that is in a volume stays in that volume, whatever the checkout looks like.
final class VolumeLayout {
    private final NavigableMap<Path, BindVolume> volumes = new TreeMap<>();

    /// @param binds those whose sources are on the operator's machine
    /// @param existing by local path
    VolumeLayout(String stack, List<Bind> binds, Map<Path, BindVolume> existing) {
        volumes.putAll(existing);
        Map<Path, List<Bind>> bySource =
                binds.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Bind::source, TreeMap::new, Collectors.toList()));
        bySource.forEach((source, same) -> {
            Optional<BindKind> declared = findDeclared(same);
            BindKind kind = declared.orElse(BindKind.DATA);
            boolean written =
                    declared.equals(Optional.of(BindKind.DATA))
                            || same.stream().anyMatch(bind -> !bind.mount().readOnly());
            // With a volume of its own, a nested directory is not updated whenever its parent
            // changes.
            boolean separate =
                    findEnclosing(source)
                            .map(outer ->
                                    !existing.containsKey(outer)
                                            && (declared.isPresent()
                                                    ? !declared.equals(
                                                            findDeclared(
                                                                    bySource.getOrDefault(
                                                                            outer, List.of())))
                                                    : written
                                                            && !Files.isRegularFile(source)
                                                            && hasOwnFiles(outer)))
                            .orElse(written);
            if (separate) {
                volumes.put(
                        source,
                        new BindVolume(stack, kind, same.getFirst().project().relativize(source)));
            }
        });
    }

    private static boolean hasOwnFiles(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return !LocalFiles.isDatabase(directory)
                    && entries.anyMatch(each -> LocalFiles.head(each).length > 0);
        } catch (IOException _) {
            return false;
        }
    }

    /// If the mounts of one source disagree, `data` wins, because it overwrites nothing.
    static Optional<BindKind> findDeclared(List<Bind> binds) {
        return binds.stream()
                .flatMap(bind -> Stream.ofNullable(bind.declared()))
                .max(Comparator.naturalOrder());
    }

    BindVolume at(Path root) {
        return Objects.requireNonNull(volumes.get(root));
    }

    /// The root of the innermost volume that contains a path.
    Optional<Path> findEnclosing(Path path) {
        return volumes.descendingKeySet().stream().filter(path::startsWith).findFirst();
    }

    /// The roots of the volumes strictly below a path.
    List<Path> below(Path path) {
        return volumes.keySet().stream()
                .filter(root -> root.startsWith(path) && !root.equals(path))
                .toList();
    }

    /// The sources in a volume whose mounts declare this kind.
    List<Path> declaredIn(List<Bind> binds, Path root, BindKind kind) {
        return binds.stream().collect(Collectors.groupingBy(Bind::source)).entrySet().stream()
                .filter(each -> findDeclared(each.getValue()).equals(Optional.of(kind)))
                .map(Map.Entry::getKey)
                .filter(source -> findEnclosing(source).equals(Optional.of(root)))
                .sorted()
                .toList();
    }
}
