package belt.agent.volume;

import belt.agent.bind.AdoptedContent;
import belt.core.BeltException;
import belt.linux.Command;
import belt.linux.MountTable;
import belt.model.ProjectMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Puts the content of a copy at a volume's adopted path, so that the path stays in use after a restore. The copy receives the link, and
/// the volume the previous content; the activation then treats both as usual. Every step can be repeated after a crash.
///
/// @param data the volume's data directory
/// @param adopted the originals of all volumes on the node
/// @param id identifies the copy
record AdoptedRestore(Path data, Path original, List<Path> adopted, String id) {
    private static final Logger LOG = LoggerFactory.getLogger(AdoptedRestore.class);

    void requireReplaceable() {
        MountTable mounts = MountTable.own();
        if (!mounts.below(original).isEmpty()
                || !mounts.holding(original).equals(mounts.holding(staging()))
                || adopted.stream()
                        .anyMatch(other -> other.startsWith(original) && !other.equals(original))) {
            throw VolumeStorage.conflict(
                    "the adopted path "
                            + original
                            + " cannot be replaced, because it overlaps a mount point or contains another volume; restore to another node, or with restic");
        }
    }

    /// Brings the content to the original's file system. Changes nothing that containers see.
    void prepare(Path copy) throws IOException, InterruptedException {
        if (exists(incoming()) || exists(previous())) {
            return;
        }
        requireReplaceable();
        Path content = copy.resolve(ProjectMount.CONTENT);
        if (!exists(content) || Files.isSymbolicLink(content)) {
            throw VolumeStorage.conflict("the copy has no content for " + original);
        }
        delete(staging());
        Files.createDirectories(staging().getParent());
        Files.createDirectory(
                staging(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path partial = staging().resolve(id + ".partial");
        if (!command("cp", "-alT", content.toString(), partial.toString()).run().succeeded()) {
            delete(partial);
            command("cp", "-aT", content.toString(), partial.toString()).output();
        }
        command("sync", "-f", partial.toString()).output();
        CopyStore.rename(partial, incoming());
    }

    /// @return the directory whose trash the caller has to empty
    StagingDirectory discard() throws IOException {
        var directory = new StagingDirectory(staging());
        if (!exists(previous())
                && (exists(incoming()) || exists(staging().resolve(id + ".partial")))) {
            directory.moveToTrash();
        }
        return directory;
    }

    /// No container may be using the original.
    void exchange(Path copy) throws IOException, InterruptedException {
        prepare(copy);
        AdoptedContent.requireDirect(original.resolveSibling(".").normalize());
        if (!exists(previous())) {
            if (exists(original)) {
                CopyStore.rename(original, previous());
            } else {
                Files.createDirectory(previous());
            }
        }
        if (exists(incoming())) {
            CopyStore.rename(incoming(), original);
        }
        delete(staging());
        delete(copy.resolve(ProjectMount.CONTENT));
        CopyStore.rename(data.resolve(ProjectMount.CONTENT), copy.resolve(ProjectMount.CONTENT));
        retainPrevious();
    }

    /// If the engine's disk is too small, the previous content stays next to the original.
    private void retainPrevious() throws IOException, InterruptedException {
        Path partial = data.resolve("partial");
        try {
            if (!previous().toFile().renameTo(partial.toFile())) {
                command("cp", "-aT", previous().toString(), partial.toString()).output();
                command("sync", "-f", data.toString()).output();
            }
            CopyStore.rename(partial, data.resolve(ProjectMount.CONTENT));
            delete(previous());
        } catch (BeltException e) {
            LOG.warn("the replaced content stays in {}: {}", previous(), e.getMessage());
            delete(partial);
        }
    }

    private Path staging() {
        return outside(".belt-restore-" + data.getName(data.getNameCount() - 2));
    }

    private Path incoming() {
        return staging().resolve(id);
    }

    private Path previous() {
        return outside(".replaced-" + id);
    }

    /// A path next to the outermost adopted directory, where the project's containers cannot write.
    private Path outside(String suffix) {
        return Path.of(
                adopted.stream()
                                .filter(original::startsWith)
                                .min(Comparator.comparingInt(Path::getNameCount))
                                .orElse(original)
                        + suffix);
    }

    private static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    private static void delete(Path path) throws InterruptedException {
        command("rm", "-rf", path.toString()).output();
    }

    private static Command command(String... words) {
        return Command.of(List.of(words)).within(VolumeStorage.DISK_TIMEOUT);
    }
}
