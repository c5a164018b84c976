package belt.operations.applications.bind;

import belt.core.BeltException;
import belt.core.RandomId;
import belt.model.Dialect;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Shipment;
import belt.model.setting.Claims;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Rewrites the bind mounts of services. Used once.
final class BindPlanner {
    private final String stack;
    private final Map<String, String> labels;
    private final Map<String, ServiceSpec> services;
    private final List<Bind> binds;
    private final List<Bind> shipped;
    private final BindState state;
    private final NodePaths nodes;
    private final VolumeLayout layout;
    private final BindContents contents;
    private final boolean ownedByDirectory;
    private final Set<String> nodePaths = new TreeSet<>();
    private final Set<String> notices = new LinkedHashSet<>();

    BindPlanner(
            String stack,
            Map<String, String> labels,
            Map<String, ServiceSpec> services,
            List<Bind> binds,
            BindState state) {
        this.stack = stack;
        this.labels = labels;
        this.services = new LinkedHashMap<>(services);
        this.state = state;
        nodes = new NodePaths(stack, state);
        this.binds = binds.stream().map(this::followData).toList();
        shipped =
                this.binds.stream()
                        .filter(bind -> bind.local() && findNodePath(bind).isEmpty())
                        .toList();
        ownedByDirectory =
                services.values().stream()
                        .anyMatch(spec -> spec.dialect().has(Dialect.Rule.DIRECTORY_OWNS_BINDS));
        Shipment shipment =
                shipped.isEmpty()
                        ? new Shipment("", stack, "")
                        : new Shipment(
                                RandomId.next(),
                                stack,
                                LocalFiles.identify(shipped.getFirst().project()));
        layout =
                new VolumeLayout(
                        stack,
                        shipped,
                        shipped.isEmpty()
                                ? Map.of()
                                : new ExistingVolumes(
                                                shipment,
                                                shipped,
                                                state,
                                                ownedByDirectory,
                                                notices::add)
                                        .find());
        contents = new BindContents(shipment, services, shipped, layout, state, notices::add);
    }

    private Bind followData(Bind bind) {
        if (!nodes.holdsDataOf(bind)) {
            return bind;
        }
        notices.add(
                "%s is not shipped, because its data is in %s on a node. To move it to a volume, %s"
                        .formatted(
                                bind.relative(bind.source()),
                                bind.mount().source(),
                                NodePaths.repair(bind)));
        return bind.onNode();
    }

    BindPlan plan() {
        for (Bind bind : binds) {
            Optional<String> nodePath = findNodePath(bind);
            if (shipped.contains(bind)) {
                ship(bind);
            } else if (nodePath.isEmpty()) {
                if (nodes.mayCreate(bind)) {
                    createOnNode(bind);
                }
            } else if (bind.local()) {
                replace(bind, List.of(bind.mount().withSource(nodePath.get())));
                notices.add(
                        "%s is not shipped, because containers already use %s on the nodes. Set x-belt: {bind: host} on the mount to confirm this, or {bind: files} to ship it"
                                .formatted(bind.relative(bind.source()), nodePath.get()));
            }
        }
        if (!nodePaths.isEmpty()) {
            notices.add(
                    "paths on the node are not shipped, and are created as directories if they are missing: %s. If a node already has them, add a placement constraint for that node"
                            .formatted(String.join(", ", nodePaths)));
        }
        return new BindPlan(
                services,
                contents.sources(),
                List.copyOf(notices),
                ownedByDirectory ? contents.missingDirectories() : List.of());
    }

    /// The path on the nodes, if this bind or one that contains it already works there.
    private Optional<String> findNodePath(Bind bind) {
        if (bind.declared() != null) {
            return Optional.empty();
        }
        return binds.stream()
                .filter(outer ->
                        outer.equals(bind)
                                || (bind.local()
                                        && outer.local()
                                        && outer.declared() == null
                                        && bind.source().startsWith(outer.source())))
                .flatMap(outer ->
                        state
                                .findNodeMount(outer)
                                .map(Mount::source)
                                .or(() ->
                                        Optional.of(outer.mount().source())
                                                .filter(path ->
                                                        outer.local()
                                                                && state.nodePaths().contains(path)
                                                                && !nodes.isClaimed(outer)
                                                                && !nodes.hasVolume(outer)))
                                .map(path ->
                                        Path.of(path)
                                                .resolve(outer.source().relativize(bind.source()))
                                                .toString())
                                .stream())
                .findFirst();
    }

    /// A claim without a volume keeps the tasks that share a directory on the node that has it.
    private void createOnNode(Bind bind) {
        Mount mount = bind.mount();
        replace(
                bind,
                List.of(
                        new Mount(
                                mount.type(),
                                mount.source(),
                                mount.target(),
                                mount.readOnly(),
                                mount.consistency(),
                                mount.propagation(),
                                mount.nonRecursive(),
                                /* createMountpoint= */ true,
                                null,
                                null)));
        binds.stream()
                .filter(other ->
                        !other.local()
                                && !other.mount().readOnly()
                                && bind.overlaps(other.source()))
                .forEach(other ->
                        claim(
                                bind,
                                new BindVolume(
                                        stack,
                                        BindKind.HOST,
                                        Path.of("/").relativize(other.source()))));
        nodePaths.add(mount.source());
    }

    private void ship(Bind bind) {
        Path source = bind.source();
        if (bind.declared() == BindKind.FILES && Files.notExists(source)) {
            throw bind.invalid(BindProblem.MISSING, source, "does not exist");
        }
        layout.findEnclosing(source).ifPresent(root -> requireIncluded(bind, root));
        var mounts = new ArrayList<Mount>();
        mounts.add(
                layout.findEnclosing(source)
                        .map(root -> volume(bind, root, source))
                        .orElseGet(() ->
                                Mount.of(
                                        "bind",
                                        attach(bind, contents.readOnly(bind)),
                                        bind.mount().target(),
                                        true)));
        layout.below(source).stream()
                .filter(root -> contents.hiddenIn(bind).noneMatch(root::startsWith))
                .forEach(root -> mounts.add(volume(bind, root, root)));
        replace(bind, mounts);
    }

    /// A nested source has no upload of its own, so excluding it would mount an empty directory.
    private void requireIncluded(Bind bind, Path root) {
        if (shipped.stream()
                .flatMap(each -> each.excluded().stream())
                .anyMatch(path -> bind.source().startsWith(path) && !root.startsWith(path))) {
            throw bind.invalid(
                    BindProblem.EXCLUDED,
                    bind.source(),
                    "is excluded from " + bind.relative(root) + ", whose volume provides it");
        }
    }

    private Mount volume(Bind bind, Path root, Path path) {
        claim(bind, layout.at(root));
        String subpath = Path.of(ProjectMount.CONTENT).resolve(root.relativize(path)).toString();
        return Mount.of(
                        "volume",
                        attach(bind, contents.volume(bind, root)),
                        bind.targetOf(path),
                        bind.mount().readOnly())
                .withVolume(
                        new Mount.VolumeOptions(/* noCopy= */ true, labels, "", Map.of(), subpath));
    }

    private void claim(Bind bind, BindVolume volume) {
        change(
                bind,
                spec -> {
                    var volumes = new ServiceVolumes(spec);
                    boolean replicas = volumes.maxTasks() > 1;
                    if (volumes.mustSpread()) {
                        // A global service that names a path of the node wants each node's own.
                        if (volumes.expectsSharing()
                                && bind.declared() == null
                                && (bind.local() || !volumes.isGlobal())) {
                            throw split(bind);
                        }
                        notices.add(
                                "%s runs on several nodes, and each node keeps its own changes to %s"
                                        .formatted(spec.name(), bind.mount().target()));
                        return spec;
                    }
                    nodes.requireLasting(bind, volume);
                    if (replicas
                            && volume.kind() == BindKind.DATA
                            && !bind.mount().readOnly()
                            && !state.volumes().contains(volume.name())) {
                        notices.add(
                                "the replicas of %s all write to %s; keep one replica if that is a database"
                                        .formatted(spec.name(), bind.mount().target()));
                    }
                    // replicas share a bind, as they do under Compose
                    Claims claims =
                            spec.claims().withVolumes(plus(spec.claims().volumes(), volume));
                    return spec.withClaims(
                            replicas
                                    ? claims.withOverlapping(plus(claims.overlapping(), volume))
                                    : claims);
                });
    }

    private static BeltException split(Bind bind) {
        return new BeltException.Refused(
                        BindProblem.SPLIT,
                        "%s runs on several nodes, and each would have its own changes to %s"
                                .formatted(
                                        bind.place(),
                                        bind.local()
                                                ? bind.relative(bind.source())
                                                : bind.source()))
                .withDetail(
                        "nothing was changed. Make all mounts of the path read-only, or let the service run on one node. To accept a copy on each node, set x-belt: {bind: %s} on the mount"
                                .formatted(bind.local() ? "files" : "host"));
    }

    private static List<String> plus(List<String> names, BindVolume volume) {
        return Stream.concat(names.stream(), Stream.of(volume.name())).distinct().sorted().toList();
    }

    /// @return the source for the mount
    private String attach(Bind bind, ProjectMount files) {
        change(
                bind,
                spec ->
                        spec.changeContainer(container ->
                                container.projectMounts(
                                        Stream.concat(
                                                        spec.container().projectMounts().stream(),
                                                        Stream.of(files))
                                                .distinct()
                                                .toList())));
        return files.source();
    }

    private void replace(Bind bind, List<Mount> mounts) {
        change(
                bind,
                spec ->
                        spec.changeContainer(container ->
                                container.mounts(
                                        spec.container().mounts().stream()
                                                .flatMap(mount ->
                                                        mount.equals(bind.mount())
                                                                ? mounts.stream()
                                                                : Stream.of(mount))
                                                .toList())));
    }

    private void change(Bind bind, UnaryOperator<ServiceSpec> change) {
        services.computeIfPresent(bind.service(), (_, spec) -> change.apply(spec));
    }
}
