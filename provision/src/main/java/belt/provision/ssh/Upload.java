package belt.provision.ssh;

import belt.core.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/// A file to send. Its owner on the machine is root.
///
/// @param source its content
/// @param path its absolute path on the machine; the folder exists
/// @param mode its permissions, for example `0600` octal
/// @param sha256 the checksum in hex, verified on the machine before the file appears
/// @param progress receives the number of bytes sent so far
public record Upload(Source source, String path, int mode, String sha256, LongConsumer progress) {
    /// The source of the content; opened once per attempt.
    @FunctionalInterface
    public interface Source {
        InputStream open() throws IOException;
    }

    public static Upload of(Path local, String sha256, String path) {
        return new Upload(() -> Files.newInputStream(local), path, 0644, sha256, _ -> {});
    }

    public static Upload of(byte[] content, String path) {
        byte[] kept = content.clone();
        return new Upload(
                () -> new ByteArrayInputStream(kept), path, 0644, Sha256.ofBytes(kept), _ -> {});
    }

    public Upload mode(int bits) {
        return new Upload(source, path, bits, sha256, progress);
    }

    public Upload progress(LongConsumer listener) {
        return new Upload(source, path, mode, sha256, listener);
    }
}
