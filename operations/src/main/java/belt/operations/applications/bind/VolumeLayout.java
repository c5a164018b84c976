package belt.operations.applications.bind;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which paths of a project are volumes. A path that is in a volume stays in that volume, whatever the checkout looks like.
final class VolumeLayout {
    private final NavigableMap<Path, BindVolume> volumes = new TreeMap<>();

    /// @param binds those whose sources are on the operator's machine
    VolumeLayout(String stack, List<Bind> binds, BindState state) {
        if (binds.isEmpty()) {
            return;
        }
        Path project = binds.getFirst().project();
        state.volumes().stream()
                .flatMap(name -> BindVolume.find(stack, name).stream())
                .filter(volume -> volume.kind() != BindKind.HOST)
                .forEach(volume ->
                        volumes.putIfAbsent(project.resolve(volume.path()).normalize(), volume));
        Set<Path> existing = Set.copyOf(volumes.keySet());
        Map<Path, List<Bind>> bySource =
                binds.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Bind::source, TreeMap::new, Collectors.toList()));
        bySource.forEach((source, same) -> {
            Optional<BindKind> declared = findDeclared(same);
            BindKind kind =
                    declared.orElseGet(() ->
                            same.stream().anyMatch(BindHeuristics::isData)
                                    ? BindKind.DATA
                                    : BindKind.FILES);
            boolean written =
                    declared.equals(Optional.of(BindKind.DATA))
                            || same.stream().anyMatch(bind -> !bind.mount().readOnly());
            boolean separate =
                    findEnclosing(source)
                            .map(outer ->
                                    !existing.contains(outer)
                                            && at(outer).kind() != kind
                                            && (declared.isPresent()
                                                    || (written && kind == BindKind.DATA)))
                            .orElse(written);
            if (separate) {
                volumes.put(source, new BindVolume(stack, kind, project.relativize(source)));
            }
        });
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
}
