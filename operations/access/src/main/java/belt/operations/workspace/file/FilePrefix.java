package belt.operations.workspace.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads a file up to the size that it had earlier, so that a growing file, such as a log, has a fixed content.
public final class FilePrefix extends InputStream {
    private final Path file;
    private final InputStream in;
    private long remaining;

    public FilePrefix(Path file, long sizeBytes) throws IOException {
        this.file = file;
        this.in = Files.newInputStream(file);
        this.remaining = sizeBytes;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (remaining == 0) {
            return length == 0 ? 0 : -1;
        }
        int count = in.read(bytes, offset, (int) Math.min(length, remaining));
        if (count < 0) {
            throw new FileSystemException(
                    file.toString(), null, "it was truncated while it was read");
        }
        remaining -= count;
        return count;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
