package belt.core;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/// Replaces a file atomically: readers see the old content or the new one, even after a crash or a power failure. The
/// new content is written beside the file, synced to disk and renamed.
///
/// @param file the file to replace; its folder exists
/// @param mode its permissions, as `rw-------`; empty for those that the process gives to new files
/// @param beside the temporary file for the new content; leftovers of a crash are removed
/// @param adopted whether files written by root get the owner of the folder
/// @param synced whether a write waits until the disk has the content
public record AtomicFile(Path file, String mode, Path beside, boolean adopted, boolean synced) {
    /// Writes the new content.
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /// For a file that one process writes at a time.
    public static AtomicFile of(Path file) {
        return new AtomicFile(
                file, "", file.resolveSibling("." + file.getFileName() + ".new"), false, true);
    }

    public AtomicFile withMode(String permissions) {
        return new AtomicFile(file, permissions, beside, adopted, synced);
    }

    /// For a file that several processes may write at once: the last write wins.
    public AtomicFile ofManyWriters() {
        String name = "." + file.getFileName() + "." + ProcessHandle.current().pid() + ".new";
        return new AtomicFile(file, mode, file.resolveSibling(name), adopted, synced);
    }

    /// For files that root writes in an operator's folder.
    public AtomicFile ownedAsItsFolder() {
        return new AtomicFile(file, mode, beside, true, synced);
    }

    /// For content that may be lost in a power failure: saves the wait for the disk.
    public AtomicFile withoutSync() {
        return new AtomicFile(file, mode, beside, adopted, false);
    }

    public void write(String text) throws IOException {
        write(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Takes no lambda, which no AOT cache contains: short commands write with this method.
    public void write(byte[] bytes) throws IOException {
        try (FileChannel channel = create()) {
            Channels.newOutputStream(channel).write(bytes);
            finish(channel);
        } catch (IOException e) {
            Files.deleteIfExists(beside);
            throw e;
        }
        rename();
    }

    /// For content that is too large for memory.
    public void write(Content content) throws IOException {
        try (FileChannel channel = create()) {
            var out = new BufferedOutputStream(Channels.newOutputStream(channel));
            content.writeTo(out);
            out.flush();
            finish(channel);
        } catch (IOException e) {
            Files.deleteIfExists(beside);
            throw e;
        }
        rename();
    }

    private FileChannel create() throws IOException {
        Files.deleteIfExists(beside);
        if (!mode.isEmpty()) {
            // never readable by more users than the final mode allows
            Files.createFile(
                    beside,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)));
        }
        return FileChannel.open(
                beside,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
    }

    private void finish(FileChannel channel) throws IOException {
        if (!mode.isEmpty()) {
            Files.setPosixFilePermissions(
                    beside, PosixFilePermissions.fromString(mode)); // regardless of the umask
        }
        if (adopted) {
            giveToOwnerOf(folder(file), beside);
        }
        if (synced) {
            channel.force(true);
        }
    }

    private void rename() throws IOException {
        Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE);
        if (synced) {
            syncFolder(folder(file));
        }
    }

    private static Path folder(Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null) {
            throw new IOException(file + " has no parent directory");
        }
        return folder;
    }

    /// Syncs a folder to disk, which makes the names in it durable.
    public static void syncFolder(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /// Gives a file that root creates in an operator's folder to the folder's owner, who can then read and remove it.
    public static void giveToOwnerOf(Path model, Path file) throws IOException {
        if (((Integer) Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS)) != 0) {
            return;
        }
        Object uid = Files.getAttribute(model, "unix:uid");
        if (!uid.equals(0)) {
            Files.setAttribute(file, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(
                    file,
                    "unix:gid",
                    Files.getAttribute(model, "unix:gid"),
                    LinkOption.NOFOLLOW_LINKS);
        }
    }
}
