package belt.operations.applications.bind;

import belt.core.ShellWords;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides what a deployment ships for each source, and reads each source at most once.
final class BindContents {
    private static final String OTHER_PROJECT =
            "If that is a different project, give this one its own name";

    private final String stack;
    private final Map<String, ServiceSpec> services;
    private final List<Bind> binds;
    private final VolumeLayout layout;
    private final BindState state;
    private final Consumer<String> notices;
    private final Map<Path, ProjectMount> mounts = new HashMap<>();
    private final List<BindPlan.Source> sources = new ArrayList<>();

    BindContents(
            String stack,
            Map<String, ServiceSpec> services,
            List<Bind> binds,
            VolumeLayout layout,
            BindState state,
            Consumer<String> notices) {
        this.stack = stack;
        this.services = services;
        this.binds = binds;
        this.layout = layout;
        this.state = state;
        this.notices = notices;
    }

    List<BindPlan.Source> sources() {
        return List.copyOf(sources);
    }

    /// Compose would create a directory in place of a missing file, which no application expects.
    void requireSource(Bind bind) {
        boolean inCluster =
                layout.findEnclosing(bind.source())
                        .map(layout::at)
                        .filter(volume ->
                                volume.kind() == BindKind.DATA
                                        && state.volumes().contains(volume.name()))
                        .isPresent();
        boolean required =
                bind.declared() == null
                        ? BindHeuristics.namesFile(bind) && !inCluster
                        : bind.declared() == BindKind.FILES;
        if (required && Files.notExists(bind.source())) {
            throw bind.invalid(BindProblem.MISSING, bind.source(), "does not exist")
                    .withDetail(
                            "if it is a data directory, create it or set x-belt: {bind: data} on the mount");
        }
    }

    ProjectMount readOnly(Bind bind) {
        return mounts.computeIfAbsent(
                bind.source(),
                root -> {
                    String path = bind.relative(root);
                    BindImage image = read(bind, root, false);
                    ProjectMount mount =
                            findUnchanged(path, image)
                                    .orElse(
                                            new ProjectMount(
                                                    path,
                                                    image.reference(),
                                                    false,
                                                    bind.project().toString()));
                    if (Files.notExists(root) && layout.below(root).isEmpty()) {
                        ServiceSpec live = state.services().get(bind.service());
                        if (live != null
                                && live.container().projectMounts().stream()
                                        .anyMatch(each ->
                                                each.source().equals(path)
                                                        && !image.matches(each))) {
                            throw bind.invalid(
                                    BindProblem.MISSING,
                                    root,
                                    "does not exist, but the running service has files from it");
                        }
                        notices.accept(path + " does not exist, so an empty directory is mounted");
                    }
                    sources.add(
                            new BindPlan.Source(
                                    path,
                                    "files, shipped read-only to the nodes",
                                    upload(image, mount.image())));
                    return mount;
                });
    }

    ProjectMount volume(Bind user, Path path) {
        return mounts.computeIfAbsent(
                path,
                root -> {
                    List<Bind> same =
                            binds.stream().filter(each -> each.source().equals(root)).toList();
                    Bind bind = same.isEmpty() ? user : same.getFirst();
                    BindVolume volume = layout.at(root);
                    if (bind.declared() == null
                            && volume.kind() == BindKind.FILES
                            && binds.stream()
                                    .filter(each -> each.overlaps(root))
                                    .allMatch(each -> each.mount().readOnly())) {
                        notices.accept(
                                "%s is now read-only, but stays in its volume, to which containers may have written. To discard that, remove its services and run: belt volume rm %s"
                                        .formatted(bind.relative(root), volume.name()));
                    }
                    return VolumeLayout.findDeclared(same).orElse(volume.kind()) == BindKind.DATA
                            ? data(bind, root, volume.name())
                            : files(bind, root, volume.name());
                });
    }

    private ProjectMount files(Bind bind, Path root, String volume) {
        String path = bind.relative(root);
        if (Files.notExists(root)
                || (bind.declared() == null
                        && Files.isDirectory(root)
                        && BindHeuristics.isEmpty(root))) {
            notices.accept(
                    path
                            + " is missing or empty in this checkout, so volume "
                            + volume
                            + " keeps its files");
            return state.findDeployed(volume).orElse(new ProjectMount(volume, "", true));
        }
        BindImage image = read(bind, root, false);
        Optional<ProjectMount> unchanged = findUnchanged(volume, image);
        String version = unchanged.map(ProjectMount::image).orElse(image.reference());
        List<Path> data = declaredIn(root, BindKind.DATA);
        List<Path> files = declaredIn(root, BindKind.FILES);
        sources.add(
                new BindPlan.Source(
                        path,
                        "files, shipped to volume "
                                + volume
                                + ", which keeps what containers write"
                                + (files.isEmpty()
                                        ? ""
                                        : " unless the same file changes in "
                                                + String.join(
                                                        ", ",
                                                        files.stream()
                                                                .map(bind::relative)
                                                                .toList()))
                                + (state.volumes().contains(volume)
                                        ? ""
                                        : " (with :ro it needs no volume)"),
                        upload(image, version)));
        data.forEach(each ->
                sources.add(
                        new BindPlan.Source(
                                bind.relative(each),
                                "data in volume " + volume + ", never overwritten",
                                null)));

        if (unchanged.isEmpty()) {
            findOtherOrigin(bind, volume)
                    .ifPresent(origin ->
                            notices.accept(
                                    "%s replaces files that were shipped from %s; existing directories keep their owners. %s"
                                            .formatted(path, origin, OTHER_PROJECT)));
        }
        return new ProjectMount(
                volume,
                version,
                false,
                unchanged.map(ProjectMount::origin).orElse(bind.project().toString()),
                inVolume(root, data),
                inVolume(root, files));
    }

    /// The deployed version that has these files, preferably with the same owners and modes.
    private Optional<ProjectMount> findUnchanged(String source, BindImage image) {
        return state.deployed(source)
                .filter(image::matches)
                .max(Comparator.comparing(each -> each.image().equals(image.reference())));
    }

    /// Nothing is uploaded while the services keep the version of another checkout.
    private static @Nullable BindImage upload(BindImage image, String version) {
        return version.equals(image.reference()) ? image : null;
    }

    /// The sources in a volume whose mounts declare this kind.
    private List<Path> declaredIn(Path root, BindKind kind) {
        return binds.stream().collect(Collectors.groupingBy(Bind::source)).entrySet().stream()
                .filter(each ->
                        VolumeLayout.findDeclared(each.getValue()).equals(Optional.of(kind)))
                .map(Map.Entry::getKey)
                .filter(source -> layout.findEnclosing(source).equals(Optional.of(root)))
                .sorted()
                .toList();
    }

    private static List<String> inVolume(Path root, List<Path> paths) {
        return paths.stream()
                .map(path ->
                        Path.of(ProjectMount.CONTENT).resolve(root.relativize(path)).toString())
                .toList();
    }

    private Optional<String> findOtherOrigin(Bind bind, String volume) {
        return state.findDeployed(volume)
                .map(ProjectMount::origin)
                .filter(origin -> !origin.isEmpty() && !origin.equals(bind.project().toString()));
    }

    private ProjectMount data(Bind bind, Path root, String volume) {
        String path = bind.relative(root);
        String description = "data in volume " + volume;
        for (Path files : declaredIn(root, BindKind.FILES)) {
            notices.accept(
                    "%s is not shipped despite x-belt: {bind: files}, because it is part of the data in volume %s. To ship it, move it out of %s and change the mount's source"
                            .formatted(bind.relative(files), volume, path));
        }
        Optional<ProjectMount> deployed = state.findDeployed(volume);
        if (deployed.isPresent() || state.populated().contains(volume)) {
            findOtherOrigin(bind, volume)
                    .ifPresent(origin ->
                            notices.accept(
                                    "%s uses the data of project %s as deployed from %s. %s"
                                            .formatted(path, stack, origin, OTHER_PROJECT)));
            if (deployed.isEmpty()) {
                notices.accept(
                        "%s uses the data that an earlier deployment of %s left in volume %s. %s"
                                .formatted(path, stack, volume, OTHER_PROJECT));
            }
            if (bind.declared() == null && !BindHeuristics.isEmpty(root)) {
                notices.accept(
                        path
                                + " is data, so local changes are not shipped. Set x-belt: {bind: data} on the mount to confirm this, or {bind: files} to ship them");
            } else if (bind.declared() == null
                    && Files.exists(root)
                    && deployed.filter(seed -> read(bind, root, true).matches(seed)).isEmpty()) {
                notices.accept(
                        "%s is already in the cluster, so a local chown or chmod has no effect. To change its owner, run: %s. Set x-belt: {bind: data} on the mount to hide this notice"
                                .formatted(path, chownCommand(bind, root)));
            }
            sources.add(new BindPlan.Source(path, description + ", never overwritten", null));
            return new ProjectMount(
                    volume,
                    deployed.map(ProjectMount::image).orElse(""),
                    true,
                    deployed.map(ProjectMount::origin).orElse(bind.project().toString()));
        }
        BindImage seed =
                Files.notExists(root, LinkOption.NOFOLLOW_LINKS) && layout.below(root).isEmpty()
                        ? null
                        : read(bind, root, true);
        sources.add(
                new BindPlan.Source(
                        path,
                        description + (seed == null ? ", starts empty" : ", seeded once"),
                        seed));
        return new ProjectMount(
                volume, seed == null ? "" : seed.reference(), true, bind.project().toString());
    }

    private String chownCommand(Bind bind, Path root) {
        Bind writer =
                binds.stream()
                        .filter(each -> each.source().equals(root) && !each.mount().readOnly())
                        .findFirst()
                        .orElse(bind);
        return "belt compose run --project-name %s --rm --no-deps -u 0 --entrypoint chown %s -R UID:GID %s"
                .formatted(
                        stack,
                        writer.service().substring(stack.length() + 1),
                        ShellWords.join(List.of(writer.mount().target())));
    }

    /// The paths below a bind's source that other mounts of its service hide, such as `node_modules`.
    Stream<Path> hiddenIn(Bind bind) {
        Path target = Path.of(bind.mount().target()).normalize();
        return Objects.requireNonNull(services.get(bind.service())).container().mounts().stream()
                .map(mount -> Path.of(mount.target()).normalize())
                .filter(other -> other.startsWith(target) && !other.equals(target))
                .map(other -> bind.source().resolve(target.relativize(other)));
    }

    private BindImage read(Bind bind, Path root, boolean data) {
        var covered = new HashSet<>(layout.below(root));
        hiddenIn(bind)
                .filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                .filter(path ->
                        binds.stream()
                                .filter(each -> each.overlaps(path))
                                .allMatch(each -> hiddenIn(each).anyMatch(path::startsWith)))
                .forEach(covered::add);
        var tree = new SourceTree(bind, root, covered, data);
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
        return new BindImage(stack, bind, root, tree);
    }
}
