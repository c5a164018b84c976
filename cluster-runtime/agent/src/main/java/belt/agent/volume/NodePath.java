package belt.agent.volume;

import belt.core.AtomicFile;
import belt.linux.Command;
import belt.linux.FileExchange;
import belt.linux.MountTable;
import belt.model.ProjectMount;
import belt.model.StagedCopy;
import belt.model.VolumeIdentity;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// A claimed file or directory of the node. A restore stages its copy next to it, so that both are on one file system.
///
/// @param path without symbolic links
public record NodePath(Path path) {
    /// @param claim a name for which {@link ProjectMount#isNodePath} holds
    public static NodePath of(String claim) throws IOException {
        String encoded = claim.split(ProjectMount.VOLUME_INFIX + "host-", 2)[1];
        Path path =
                resolved(
                        Path.of(
                                        "/",
                                        URLDecoder.decode(
                                                encoded.replace("__", "/").replace('_', '%'),
                                                StandardCharsets.UTF_8))
                                .normalize());
        if (path.getNameCount() == 0) {
            throw new IOException("the root directory of a node cannot be backed up or restored");
        }
        return new NodePath(path);
    }

    private static Path resolved(Path path) throws IOException {
        return Files.exists(path) ? path.toRealPath() : path;
    }

    public boolean overlaps(Path other) throws IOException {
        return contains(other) || path.startsWith(resolved(other));
    }

    boolean contains(Path other) throws IOException {
        return resolved(other).startsWith(path);
    }

    private Path staging() {
        return Path.of(path + ".belt-restore");
    }

    private Path copy(VolumeIdentity identity) {
        return staging().resolve(identity.copy());
    }

    /// Begins a copy, and discards any earlier one.
    StagedCopy stage(VolumeIdentity identity) throws IOException, InterruptedException {
        if (!MountTable.own().below(path).isEmpty()) {
            throw VolumeStorage.conflict(
                    path
                            + " is or contains a mount point, so it cannot be replaced; restore the snapshot with restic");
        }
        clear();
        Files.createDirectories(path.getParent());
        Files.createDirectory(
                staging(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return new StagedCopy(
                Files.createDirectory(copy(identity)).toString(),
                staging().toFile().getUsableSpace());
    }

    void seal(VolumeIdentity identity) throws IOException, InterruptedException {
        Command.of("sync", "-f", copy(identity).toString())
                .within(VolumeStorage.DISK_TIMEOUT)
                .output();
        CopyStore.rename(copy(identity), sealed(identity));
    }

    private Path sealed(VolumeIdentity identity) {
        return Path.of(copy(identity) + ".sealed");
    }

    /// Holds the inode number of a copy whose activation has begun.
    private Path marker(VolumeIdentity identity) {
        return Path.of(copy(identity) + ".inode");
    }

    /// Also removes what an activation has left in the staging directory.
    ///
    /// @return the directory whose trash the caller has to empty
    StagingDirectory discard(VolumeIdentity identity) throws IOException {
        var directory = new StagingDirectory(staging());
        if (Files.exists(copy(identity))
                || Files.exists(sealed(identity))
                || Files.exists(marker(identity))) {
            directory.moveToTrash();
        }
        return directory;
    }

    /// Puts a sealed copy in place. The previous content stays next to it, and is never in the staging directory, which gets deleted.
    /// It can be repeated, also after a crash, until the copy is discarded.
    void activate(VolumeIdentity identity) throws IOException, InterruptedException {
        Path replaced = Path.of(path + ".replaced-" + identity.copy());
        if (Files.exists(sealed(identity), LinkOption.NOFOLLOW_LINKS)) {
            AtomicFile.of(marker(identity)).write(inode(sealed(identity)));
        } else if (Files.exists(replaced, LinkOption.NOFOLLOW_LINKS)
                && inode(replaced).equals(Files.readString(marker(identity)))) {
            CopyStore.rename(replaced, sealed(identity)); // interrupted before the exchange
        } else if (inode(path).equals(Files.readString(marker(identity)))) {
            AtomicFile.syncFolder(path.resolveSibling("."));
            return;
        }
        if (Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
            CopyStore.rename(sealed(identity), path);
        } else {
            CopyStore.rename(sealed(identity), replaced);
            if (!FileExchange.attempt(replaced, path)) {
                CopyStore.rename(replaced, sealed(identity));
                CopyStore.rename(path, replaced);
                CopyStore.rename(sealed(identity), path);
            }
            AtomicFile.syncFolder(path.resolveSibling("."));
        }
    }

    private static String inode(Path file) throws IOException {
        return String.valueOf(Files.getAttribute(file, "unix:ino", LinkOption.NOFOLLOW_LINKS));
    }

    private void clear() throws InterruptedException {
        Command.of("rm", "-rf", staging().toString()).within(VolumeStorage.DISK_TIMEOUT).output();
    }
}
