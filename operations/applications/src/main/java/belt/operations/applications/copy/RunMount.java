package belt.operations.applications.copy;

import belt.client.ContainerFiles;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.tar.TarEntry;
import belt.model.Mount;
import belt.operations.applications.bind.Dumps;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A local path that `compose run --volume` mounts. The command's changes are copied back when it exits. Used once.
public final class RunMount {
    private final Path source;
    private final Path target;
    private final boolean temporary;
    private final Map<String, TarEntry> sent = new LinkedHashMap<>();

    /// @param temporary whether the container gets a copy of the directory in a volume of its own; otherwise it is deployed as a bind mount,
    ///     whose changes {@link BindOutput} copies
    public RunMount(Path source, String target, boolean temporary) {
        this.source = source;
        this.target = Path.of(target).normalize();
        this.temporary = temporary;
    }

    public String target() {
        return target.toString();
    }

    public boolean isTemporary() {
        return temporary;
    }

    /// Adds the anonymous volume for the copy, if there is one, to a container's mounts.
    public void addVolume(List<Mount> mounts) {
        if (temporary) {
            mounts.removeIf(mount -> Path.of(mount.target()).equals(target));
            mounts.add(
                    Mount.of("volume", "", target(), false)
                            .withVolume(new Mount.VolumeOptions(true, Map.of(), "", Map.of(), "")));
        }
    }

    /// Fills the volume of a container that has not started yet.
    public void upload(ContainerFiles container, TaskSummary task) {
        if (!temporary) {
            return;
        }
        try {
            Files.createDirectories(source);
            LocalTree tree = LocalTree.scan(source.toRealPath(), name -> includes(task, name));
            tree.entries().forEach(entry -> sent.put(entry.name(), entry));
            try {
                container.extract(
                        target.resolveSibling("").toString(),
                        out -> tree.write(out, ContainerCopy.baseName(target())),
                        false);
            } catch (BeltException.InvalidInput | BeltException.MissingCredentials _) {
                // The parent is read-only, so the directory itself keeps its owner and mode.
                container.extract(target(), out -> tree.write(out, "."), false);
            }
        } catch (IOException e) {
            throw ContainerCopy.failed(source, e);
        }
    }

    /// Leaves out the paths that other mounts cover.
    private boolean includes(TaskSummary task, String name) {
        return task.spec().container().mounts().stream()
                .map(mount -> Path.of(mount.target()))
                .noneMatch(other ->
                        !target.startsWith(other) && target.resolve(name).startsWith(other));
    }

    /// Applies the changes of a container that has exited.
    public void download(ContainerFiles container, TaskSummary task, Dumps dumps) {
        if (!temporary) {
            return;
        }
        try (InputStream archive = container.read(target + "/.")) {
            var local = new LocalTree(source.toRealPath(), List.of());
            var extraction =
                    new Extraction(
                            local.root(),
                            entry ->
                                    includes(task, entry.name())
                                            && !entry.equals(sent.remove(entry.name())));
            try {
                extraction.run(archive);
            } finally {
                extraction.rememberDumps(dumps);
            }
            for (TarEntry removed : List.copyOf(sent.values()).reversed()) {
                try {
                    if (removed.type() == TarEntry.Type.DIRECTORY
                            ? Files.isDirectory(local.root().resolve(removed.name()))
                            : removed.equals(local.describe(removed.name()))) {
                        Files.delete(extraction.resolve(removed.name()));
                    }
                } catch (NoSuchFileException | DirectoryNotEmptyException _) {
                    // It was changed on this computer in the meantime.
                }
            }
        } catch (IOException e) {
            throw ContainerCopy.failed(target, e);
        }
    }
}
