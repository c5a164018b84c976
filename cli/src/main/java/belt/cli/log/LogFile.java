package belt.cli.log;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/// `$XDG_STATE_HOME/belt/belt.log`, made with the first line; rotated at 5 MB, with one old file kept. Logging never
/// fails. Each message is one append, so all belt processes share the file; `FileHandler` would give each its own.
public final class LogFile {
    private static final long MAX_BYTES = 5_000_000;

    private final Path path;

    LogFile(Path path) {
        this.path = path;
    }

    /// The operator's, or the one that the system property `belt.log.file` names.
    public static LogFile standard() {
        String given = System.getProperty("belt.log.file");
        return new LogFile(given != null ? Path.of(given) : folder().resolve("belt.log"));
    }

    private static Path folder() {
        String state = System.getenv("XDG_STATE_HOME");
        if (state != null && state.startsWith("/")) {
            return Path.of(state, "belt");
        }
        String home = System.getenv("HOME");
        return Path.of(home == null ? "/tmp" : home, ".local/state/belt");
    }

    public Path path() {
        return path;
    }

    synchronized void append(String text) {
        try {
            Path folder = path.toAbsolutePath().getParent();
            if (folder != null && !Files.isDirectory(folder)) {
                Files.createDirectories(folder);
            }
            if (Files.exists(path) && Files.size(path) > MAX_BYTES) {
                Files.move(
                        path,
                        path.resolveSibling(path.getFileName() + ".1"),
                        StandardCopyOption.REPLACE_EXISTING);
            }
            if (!Files.exists(path)) {
                createPrivately();
            }
            Files.writeString(path, text, StandardOpenOption.APPEND);
        } catch (IOException _) {
            // a log that cannot be written is no reason to fail
        }
    }

    private void createPrivately() throws IOException {
        try {
            Files.createFile(
                    path,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException _) {
            // another process was faster
        }
    }
}
