package belt.agent.health;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The probes of the machine's disks.
final class HostProbes {
    private static final int BLOCK_BYTES = 4096;

    private HostProbes() {}

    /// Writes and syncs a file, which has no name from the moment it is open.
    static void write(Path directory) throws IOException {
        try (var file =
                FileChannel.open(
                        directory.resolve(".belt-probe"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE)) {
            var _ = file.write(ByteBuffer.allocate(BLOCK_BYTES));
            file.force(false);
        } catch (NoSuchFileException | AccessDeniedException _) {
            // This machine has no such directory, or it belongs to an engine with more rights than
            // beltd.
        } catch (FileSystemException e) {
            throw new IOException(e.getReason(), e);
        }
    }

    /// The same for a directory that beltd cannot do without.
    static void writeToExisting(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            throw new IOException("the directory has been removed");
        }
        write(directory);
    }
}
