package belt.operations.applications.bind;

import belt.model.ServiceSpec;
import belt.operations.applications.bind.SourceTree.Treatment;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the sources of binds as images, and warns about what they leave out or expose.
record SourceReader(
        String stack,
        Map<String, ServiceSpec> services,
        List<Bind> binds,
        VolumeLayout layout,
        Consumer<String> notices) {
    /// The paths below a bind's source that other mounts of its service hide, such as `node_modules`.
    Stream<Path> hiddenIn(Bind bind) {
        Path target = Path.of(bind.mount().target()).normalize();
        return Objects.requireNonNull(services.get(bind.service())).container().mounts().stream()
                .map(mount -> Path.of(mount.target()).normalize())
                .filter(other -> other.startsWith(target) && !other.equals(target))
                .map(other -> bind.source().resolve(target.relativize(other)));
    }

    /// @param data whether the whole source is shipped only once
    BindImage read(Bind bind, Path root, boolean data) {
        return read(bind, root, data, _ -> Treatment.INCLUDE);
    }

    BindImage read(Bind bind, Path root, boolean data, Function<Path, Treatment> treatment) {
        var covered = new HashSet<>(layout.below(root));
        hiddenIn(bind)
                .filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                .filter(path ->
                        binds.stream()
                                .filter(each -> each.overlaps(path))
                                .allMatch(each -> hiddenIn(each).anyMatch(path::startsWith)))
                .forEach(covered::add);
        Set<Path> excluded =
                binds.stream()
                        .flatMap(each -> each.excluded().stream())
                        .collect(Collectors.toSet());
        var tree =
                new SourceTree(
                        bind,
                        root,
                        covered,
                        data,
                        path ->
                                excluded.contains(path)
                                        ? Treatment.EXCLUDE
                                        : treatment.apply(path));
        if (!tree.omitted().isEmpty()) {
            notices.accept(
                    "not shipped: "
                            + tree.omitted().stream().sorted().collect(Collectors.joining(", ")));
        }
        if (!root.startsWith(bind.project())) {
            notices.accept(
                    bind.relative(root)
                            + " is outside the project directory, and is shipped to the cluster");
        }
        String secrets =
                Stream.concat(bind.secrets().stream(), Stream.of(bind.project().resolve(".env")))
                        .filter(path ->
                                tree.entries().containsKey(path)
                                        && binds.stream()
                                                .noneMatch(each -> each.source().equals(path)))
                        .map(path -> root.relativize(path).toString())
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", "));
        if (!secrets.isEmpty()) {
            notices.accept(
                    "%s ships %s unencrypted, and every node can read that. Unless containers need it there, set x-belt: {exclude: [%2$s]} on the mount"
                            .formatted(bind.relative(root), secrets));
        }
        return new BindImage(stack, bind, root, tree);
    }
}
