package belt.operations.applications.bind;

import belt.core.BeltException;
import belt.model.Mount;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// The rules for a project's bind mounts that refer to the nodes' own file systems, or did in earlier deployments.
record NodePaths(String stack, BindState state) {
    /// Whether a path of the checkout has its data on a node, under the absolute path. A file cannot: the node made a directory of it.
    boolean holdsDataOf(Bind bind) {
        Path written = written(bind);
        return bind.local()
                && bind.declared() == null
                && !Files.isRegularFile(bind.source())
                && !hasVolume(bind)
                && (isClaimed(bind)
                        || (wasCreated(bind)
                                && claimed().anyMatch(each -> each.startsWith(written))));
    }

    /// Whether the project has claimed the source, or a directory above it, on a node.
    boolean isClaimed(Bind bind) {
        return claimed().anyMatch(written(bind)::startsWith);
    }

    boolean hasVolume(Bind bind) {
        return volumes()
                .anyMatch(volume ->
                        volume.kind() != BindKind.HOST
                                && bind.source()
                                        .startsWith(
                                                bind.project().resolve(volume.path()).normalize()));
    }

    /// Whether the node may create a directory for a missing source. The files of an operating system have to exist there.
    ///
    /// @throws BeltException.Refused if the source is any other file on the operator's machine
    boolean mayCreate(Bind bind) {
        if (!Files.isRegularFile(bind.source())) {
            return true;
        }
        if (Stream.of("/etc", "/usr", "/bin", "/sbin", "/lib")
                .anyMatch(bind.source()::startsWith)) {
            return wasCreated(bind); // a change would replace the containers
        }
        throw new BeltException.Refused(
                        BindProblem.LOCAL_FILE,
                        "%s: %s is a file outside the project, and a node that lacks it would mount an empty directory"
                                .formatted(bind.place(), bind.source()))
                .withDetail(
                        "nothing was changed. To upload the file, set x-belt: {bind: files} on the mount; if the nodes have it, set x-belt: {bind: host}");
    }

    /// @throws BeltException.Refused if a reboot may erase the directory
    void requireLasting(Bind bind, BindVolume volume) {
        if (volume.isTemporary()) {
            throw new BeltException.Refused(
                            BindProblem.TEMPORARY,
                            "%s would keep data in /%s on a node, which a reboot may erase"
                                    .formatted(bind.place(), volume.path()))
                    .withDetail(
                            "nothing was changed. "
                                    + (isClaimed(bind)
                                            ? "To keep the data that is there: " + repair(bind)
                                            : "Use a named volume, or another directory")
                                    + ". For temporary files, use tmpfs or set x-belt: {bind: host} on the mount");
        }
    }

    /// How to turn a directory of a node into a volume.
    static String repair(Bind bind) {
        return "stop writing to it, copy it with belt compose cp SERVICE:%s/. %s, set x-belt: {bind: data} on the mount, and deploy with --accept-risk data-loss"
                .formatted(bind.mount().target(), written(bind));
    }

    private boolean wasCreated(Bind bind) {
        return Optional.ofNullable(state.services().get(bind.service())).stream()
                .flatMap(spec -> spec.container().mounts().stream())
                .filter(Mount::createMountpoint)
                .anyMatch(mount -> mount.source().equals(bind.mount().source()));
    }

    private Stream<Path> claimed() {
        return volumes()
                .filter(volume -> volume.kind() == BindKind.HOST)
                .map(volume -> Path.of("/").resolve(volume.path()));
    }

    private Stream<BindVolume> volumes() {
        return state.volumes().stream().flatMap(name -> BindVolume.find(stack, name).stream());
    }

    private static Path written(Bind bind) {
        return Path.of(bind.mount().source()).normalize();
    }
}
