package belt.operations.workspace.state;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.RandomId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Keeps the cluster directories of projects where neither `docker build` nor `git clean` reaches them. `.belt/NAME` is then a link to a
/// {@link StoredCluster}.
///
/// @param folder `clusters` in the user's state directory, which need not exist yet
public record ClusterStore(Path folder) {
    private static final List<String> TEMPORARY_DIRECTORIES =
            List.of("/tmp", "/var/tmp", "/private/tmp", "/private/var/tmp", "/private/var/folders");

    /// An overlay is the root file system of a container.
    private static final List<String> TEMPORARY_FILE_SYSTEMS = List.of("tmpfs", "ramfs", "overlay");

    /// Restores the links that were deleted from the working directory's project, and moves that project's cluster directories here.
    ///
    /// @param report is told of each change, and of each directory that has to stay
    public void settle(
            Path directory, Access access, InstantSource clock, Consumer<String> report) {
        try {
            restoreLinks(directory, report);
        } catch (IOException e) {
            throw StateFiles.failed("cannot restore the links to", folder, e);
        }
        Workspace workspace = Workspace.find(directory, access);
        if (!access.writes() || !serves(workspace.folder())) {
            return;
        }
        for (String name : workspace.clusters()) {
            Path cluster = workspace.folder().resolve(name);
            try {
                if (isSameUsers(cluster) && keep(cluster, clock)) {
                    report.accept(
                            "moved the directory of cluster %s to %s; %s is now a link"
                                    .formatted(name, Files.readSymbolicLink(cluster), cluster));
                }
            } catch (BeltException.Conflict _) {
                // Another command is changing the cluster, so a later one moves it.
            } catch (IOException e) {
                report.accept(staysInProject(cluster, FileFailure.reason(e)));
            } catch (BeltException e) {
                report.accept(staysInProject(cluster, String.valueOf(e.getMessage())));
            }
        }
    }

    private String staysInProject(Path cluster, String reason) {
        return "docker build and git clean can reach the keys in %s, which cannot be moved to %s: %s; set XDG_STATE_HOME to another directory"
                .formatted(cluster, folder, reason);
    }

    /// Whether a workspace belongs to a project. One that is alone in its directory, such as an operator's credentials, stays complete so
    /// that it can be handed on.
    boolean serves(Path workspace) {
        Path project = StateFiles.folderOf(workspace);
        if (folder.startsWith(project)
                || Files.isSymbolicLink(workspace)
                || !Files.isDirectory(project)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(project)) {
            Path real = project.toRealPath();
            Path state = StateFiles.folderOf(folder);
            if (Files.isDirectory(state) && real.startsWith(state.toRealPath())) {
                return false;
            }
            return entries.anyMatch(entry -> !entry.equals(workspace))
                    || upwards(real).anyMatch(each -> Files.exists(each.resolve(".git")));
        } catch (IOException | UncheckedIOException _) {
            return true;
        }
    }

    /// Makes an empty cluster directory here, and the link to it, unless the keys are safer in the project.
    void create(Path link) {
        try {
            if (isOutlivedBy(link)) {
                return;
            }
            StoredCluster stored = newEntry(link);
            StateFiles.makeFolder(Access.READ_WRITE, stored.directory(), StateFiles.PLAIN_FOLDER);
            stored.remember(link);
            try {
                stored.link(link);
            } catch (IOException e) {
                stored.remove();
                throw e;
            }
        } catch (FileAlreadyExistsException _) {
            // Another command has just created it.
        } catch (IOException e) {
            throw StateFiles.failed("cannot create", link, e);
        }
    }

    private StoredCluster newEntry(Path link) {
        String name = link.getFileName().toString();
        Path entry = folder.resolve(name + "-" + RandomId.next().substring(0, 8));
        try {
            StateFiles.makeFolder(Access.READ_WRITE, entry, StateFiles.PLAIN_FOLDER);
        } catch (BeltException e) {
            throw e.withDetail(
                    "belt stores the cluster's keys there; set XDG_STATE_HOME to a directory that is writable and permanent");
        }
        return new StoredCluster(entry.resolve(name));
    }

    /// Only a workspace at least as near as the one that exists can be the working directory's.
    private void restoreLinks(Path directory, Consumer<String> report) throws IOException {
        List<StoredCluster> all = list();
        if (all.isEmpty()) {
            return;
        }
        for (Path project : upwards(directory.toRealPath()).toList()) {
            var workspace = new Workspace(project.resolve(Workspace.FOLDER));
            boolean existed = Files.isDirectory(workspace.folder());
            for (StoredCluster stored : all) {
                Path link = workspace.folder().resolve(stored.name());
                if (Files.notExists(link, LinkOption.NOFOLLOW_LINKS) && stored.isKnownAs(link)) {
                    workspace.makeFolder();
                    try {
                        stored.link(link);
                        report.accept("restored the link " + link + " to " + stored.directory());
                    } catch (FileAlreadyExistsException _) {
                        // Another command has just restored it.
                    }
                }
            }
            if (Files.isDirectory(workspace.folder())) {
                if (!existed && workspace.clusters().size() == 1) {
                    workspace.use(workspace.clusters().getFirst());
                }
                return;
            }
        }
    }

    private List<StoredCluster> list() throws IOException {
        if (!Files.isDirectory(folder) || !Files.isReadable(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.flatMap(entry -> StoredCluster.inEntry(entry).stream()).toList();
        }
    }

    /// Root must not take a user's keys into its own home directory.
    private boolean isSameUsers(Path cluster) throws IOException {
        return Files.getOwner(nearestExisting(folder)).equals(Files.getOwner(cluster));
    }

    /// Whether the keys would vanish from here while the project remains, as in a container that mounts the project.
    private boolean isOutlivedBy(Path cluster) throws IOException {
        return isTemporary(folder) && !isTemporary(cluster);
    }

    private static boolean isTemporary(Path path) throws IOException {
        Path real = nearestExisting(path).toRealPath();
        if (TEMPORARY_DIRECTORIES.stream().anyMatch(real::startsWith)) {
            return true;
        }
        try {
            return TEMPORARY_FILE_SYSTEMS.contains(Files.getFileStore(real).type());
        } catch (IOException _) {
            return false; // in a chroot, the mount point may not be listed
        }
    }

    private static Path nearestExisting(Path path) {
        return upwards(path).filter(Files::exists).findFirst().orElseThrow();
    }

    /// @return whether the directory was moved; a link is only remembered, because its project may have been renamed or copied
    private boolean keep(Path cluster, InstantSource clock) throws IOException {
        if (Files.isSymbolicLink(cluster)) {
            Optional<StoredCluster> stored = StoredCluster.behind(cluster);
            if (stored.isPresent() && !stored.get().isKnownAs(cluster)) {
                claim(stored.get(), cluster);
            }
            StateFiles.deleteTree(aside(cluster));
            return false;
        }
        if (isOutlivedBy(cluster)) {
            throw new IOException("that directory is temporary");
        }
        var state = new ClusterState(cluster, Access.READ_WRITE);
        try (StateLock _ = state.lock("move the cluster directory", clock);
                StateLock _ = state.lockUpgrade("move the cluster directory", clock)) {
            if (Files.isSymbolicLink(cluster)) {
                return false;
            }
            move(cluster);
            return true;
        }
    }

    /// At every step, either the directory is in the project or {@link #restoreLinks} finds it here.
    private void move(Path cluster) throws IOException {
        StoredCluster stored = newEntry(cluster);
        Path entry = StateFiles.folderOf(stored.directory());
        try {
            claim(stored, cluster);
            if (!tryRename(cluster, stored.directory())) {
                if (Files.exists(cluster.resolve(Workspace.DEFAULT_DRIVER))) {
                    throw new IOException(
                            "the disks of its local machines must stay on their file system");
                }
                copy(cluster, entry.resolve(".new"));
                Files.move(entry.resolve(".new"), stored.directory());
                AtomicFile.syncFolder(entry);
                Files.move(cluster, aside(cluster));
            }
        } catch (IOException | BeltException e) {
            StateFiles.deleteTree(entry);
            throw e;
        }
        AtomicFile.syncFolder(entry);
        try {
            stored.link(cluster);
        } catch (FileAlreadyExistsException _) {
            // Another command has restored the link in between.
        }
        StateFiles.deleteTree(aside(cluster));
    }

    /// The original of a directory that was copied to another file system, until it is deleted.
    private static Path aside(Path cluster) {
        return cluster.resolveSibling("." + cluster.getFileName() + ".moved");
    }

    private static boolean tryRename(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (AtomicMoveNotSupportedException _) {
            return false;
        }
    }

    /// A link leads to one directory, so the others forget it.
    private void claim(StoredCluster stored, Path link) throws IOException {
        for (StoredCluster other : list()) {
            if (other.isKnownAs(link)) {
                other.forget(link);
            }
        }
        stored.remember(link);
    }

    private static void copy(Path from, Path to) throws IOException {
        if (Files.isSymbolicLink(from)) {
            Files.copy(from, to, LinkOption.NOFOLLOW_LINKS);
            return;
        }
        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(from));
        if (Files.isDirectory(from)) {
            StateFiles.makeFolder(Access.READ_WRITE, to, mode);
            try (Stream<Path> entries = Files.list(from)) {
                for (Path entry : entries.toList()) {
                    copy(entry, to.resolve(entry.getFileName()));
                }
            }
        } else if (Files.isRegularFile(from) && !ClusterState.isLock(from)) {
            StateFiles.write(Access.READ_WRITE, to, Files.readAllBytes(from), mode);
        }
    }

    private static Stream<Path> upwards(Path path) {
        return Stream.iterate(path, Objects::nonNull, Path::getParent);
    }
}
