package belt.operations.applications.bind;

import belt.model.ServiceSpec;
import belt.operations.applications.bind.SourceTree.Treatment;
import belt.operations.applications.image.Withheld;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the sources of binds as images, without secret files and dumps, and names what they leave out.
record SourceReader(
        String stack,
        Map<String, ServiceSpec> services,
        List<Bind> binds,
        VolumeLayout layout,
        Consumer<String> notices) {
    private static final Pattern KEY_DIRECTORY =
            Pattern.compile(
                    "(?i).*/\\.?(secret|cert|certificate|credential|key|ssl|tls|pki|letsencrypt)s?");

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
        Path real = PrivateFiles.real(root);
        var withheld = new TreeMap<Withheld, List<String>>();
        var tree =
                new SourceTree(
                        bind,
                        root,
                        covered,
                        data,
                        path -> {
                            if (excluded.contains(path)) {
                                return Treatment.EXCLUDE;
                            }
                            Treatment how = treatment.apply(path);
                            Optional<Withheld> kind =
                                    bind.withheld()
                                            .find(real.resolve(root.relativize(path)))
                                            .filter(each ->
                                                    each == Withheld.OTHER_ENVIRONMENT
                                                            || (!data
                                                                    && how == Treatment.INCLUDE
                                                                    && !isGiven(each, path, root)));
                            kind.ifPresent(each ->
                                    withheld.computeIfAbsent(each, _ -> new ArrayList<>())
                                            .add(bind.relative(path)));
                            return kind.isPresent() ? Treatment.EXCLUDE : how;
                        });
        withheld.forEach((kind, paths) ->
                notices.accept(
                        "not shipped as %s: %s".formatted(kind, String.join(", ", paths))
                                + (kind == Withheld.OTHER_ENVIRONMENT
                                        ? ""
                                        : ". If a container needs such a file, mount it by its own path")));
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
        Path variables = bind.project().resolve(".env");
        if (tree.entries().containsKey(variables)
                && binds.stream().noneMatch(each -> each.source().equals(variables))) {
            notices.accept(
                    "%s ships %s to the nodes that run its services. Unless containers need it there, set x-belt: {exclude: [%2$s]} on the mount"
                            .formatted(bind.relative(root), root.relativize(variables)));
        }
        return new BindImage(stack, bind, root, tree);
    }

    /// Whether a mount that this source provides asks for the file. A dump also belongs to its directory and to the volume that it came from,
    /// and a secret to a directory that is meant for secrets.
    private boolean isGiven(Withheld kind, Path path, Path root) {
        boolean volume = layout.findEnclosing(path).filter(root::equals).isPresent();
        return kind == Withheld.DUMP
                ? volume || root.equals(path.getParent())
                : binds.stream()
                        .filter(each -> volume || each.source().equals(root))
                        .anyMatch(each ->
                                each.source().startsWith(path)
                                        || (path.startsWith(each.source())
                                                && KEY_DIRECTORY
                                                        .matcher(each.relative(each.source()))
                                                        .matches()));
    }
}
