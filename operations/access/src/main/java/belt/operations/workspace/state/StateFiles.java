package belt.operations.workspace.state;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.TextFile;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;

/// Reads and writes the files of the state: whole files are replaced by rename after an fsync, so that a crash leaves
/// the old or the new one; what root writes in a user's folder belongs to that user.
final class StateFiles {
    /// For files without secrets: a later run as another user can read what root made.
    static final String PLAIN_FILE = "rw-r--r--";

    static final String PLAIN_FOLDER = "rwxr-xr-x";
    static final String SECRET_FILE = "rw-------";
    static final String SECRET_FOLDER = "rwx------";

    private StateFiles() {}

    /// The file's text; empty if it does not exist.
    static Optional<String> read(Path file) {
        return readBytes(file).map(bytes -> TextFile.decode(file.toString(), bytes));
    }

    /// The file's bytes; empty if it does not exist.
    static Optional<byte[]> readBytes(Path file) {
        try {
            return Optional.of(Files.readAllBytes(file));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw failed("cannot read", file, e);
        }
    }

    /// Whether it was written since then; false if there is none. With a tolerance of one minute.
    static boolean changedSince(Path file, Instant then) {
        try {
            return !Files.getLastModifiedTime(file).toInstant().plusSeconds(60).isBefore(then);
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException e) {
            throw failed("cannot read", file, e);
        }
    }

    /// Replaces the file.
    static void write(Access access, Path file, String text, String mode) {
        write(access, file, text.getBytes(StandardCharsets.UTF_8), mode);
    }

    static void write(Access access, Path file, byte[] bytes, String mode) {
        access.require("write " + file);
        try {
            AtomicFile.of(file).withMode(mode).ofManyWriters().ownedAsItsFolder().write(bytes);
        } catch (IOException e) {
            throw failed("cannot write", file, e);
        }
    }

    /// Appends to a file, starting on a new line even if an earlier write was cut short.
    static void appendLines(Access access, Path file, String lines) {
        access.require("write " + file);
        Optional<String> before = read(file);
        if (before.isEmpty()) {
            write(access, file, lines, PLAIN_FILE);
            return;
        }
        boolean complete = before.get().isEmpty() || before.get().endsWith("\n");
        try (var out = new FileOutputStream(file.toFile(), true)) {
            out.write((complete ? lines : "\n" + lines).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw failed("cannot write", file, e);
        }
    }

    /// Removes the file if it is there.
    static void delete(Access access, Path file) {
        access.require("remove " + file);
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw failed("cannot remove", file, e);
        }
    }

    /// Removes what is there, without following links.
    static void deleteTree(Path top) throws IOException {
        if (Files.exists(top, LinkOption.NOFOLLOW_LINKS)) {
            try (var all = Files.walk(top)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(path);
                }
            }
        }
    }

    /// Makes the folder and those above it.
    static void makeFolder(Access access, Path folder, String mode) {
        if (Files.isDirectory(folder)) {
            return;
        }
        access.require("create the directory " + folder);
        Path parent = folder.toAbsolutePath().getParent();
        if (parent != null) {
            makeFolder(access, parent, PLAIN_FOLDER);
        }
        try {
            Files.createDirectory(folder);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(mode));
            if (parent != null) {
                AtomicFile.giveToOwnerOf(parent, folder);
                AtomicFile.syncFolder(parent);
            }
        } catch (IOException e) {
            if (!Files.isDirectory(folder)) {
                throw failed("cannot create the directory", folder, e);
            }
        }
    }

    /// The folder that a file lies in.
    static Path folderOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file lies in a folder");
    }

    static BeltException failed(String what, Path file, IOException cause) {
        if (cause instanceof AccessDeniedException) {
            return new BeltException.Refused(
                            StateProblem.FILES, what + " " + file + ": permission denied", cause)
                    .withDetail(
                            "it belongs to another user, perhaps because belt ran as root before");
        }
        String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return new BeltException.OperationFailed(
                StateProblem.FILES, what + " " + file + ": " + reason, cause);
    }
}
