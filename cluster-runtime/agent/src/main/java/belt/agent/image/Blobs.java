package belt.agent.image;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.Sha256;
import belt.model.image.ClusterImage;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/// Layers and configurations on the disk: each compressed with gzip, and named by the digest of its plain content, by which images
/// name it. A file gets its name when it is whole, verified and synced. Thread-safe.
final class Blobs {
    /// What images leave free: a manager's log is on the same disk.
    static final long RESERVE_BYTES = 128L << 20;

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_DOCUMENT_BYTES = 4 << 20;
    private static final long CHECK_EVERY_BYTES = 16L << 20;
    private static final String PARTIAL = "partial-";

    private final Path folder;
    private final Map<String, String> compressedDigests = new ConcurrentHashMap<>();

    Blobs(Path folder) {
        this.folder = folder;
    }

    Path file(String digest) {
        if (!ClusterImage.isDigest(digest)) {
            throw new BeltException.InvalidInput(
                    NodeImageProblem.BAD_ARCHIVE, "'" + digest + "' is not a SHA-256 digest");
        }
        return folder.resolve(ClusterImage.hex(digest));
    }

    boolean has(String digest) {
        return Files.exists(file(digest));
    }

    /// A new file for content on its way. The caller deletes it.
    Path partial() throws IOException {
        return Files.createTempFile(Files.createDirectories(folder), PARTIAL, "");
    }

    /// @throws BeltException.OperationFailed if so much more does not fit
    void requireRoom(long bytes) throws IOException {
        requireRoom(folder, bytes);
    }

    /// The same for the disk of any existing directory.
    static void requireRoom(Path folder, long bytes) {
        long free = folder.toFile().getUsableSpace();
        if (free - RESERVE_BYTES < bytes) {
            throw new BeltException.OperationFailed(
                    NodeImageProblem.DISK_FULL,
                    "the disk of "
                            + folder
                            + " is full: "
                            + new ByteSize(free)
                            + " is free, and "
                            + new ByteSize(RESERVE_BYTES)
                            + " must remain free");
        }
    }

    /// Stores content, which may be compressed with gzip.
    ///
    /// @return its digest
    String add(InputStream content) throws IOException {
        Path plain = partial();
        Path packed = partial();
        try {
            var hashed = new DigestInputStream(unpacked(content), Sha256.algorithm());
            try (OutputStream out = Files.newOutputStream(plain)) {
                copy(hashed, out, folder);
            }
            String digest = digestOf(hashed);
            if (!has(digest)) { // most layers of a new build are known, and compressing is the
                // slowest part
                try (InputStream in = Files.newInputStream(plain);
                        var out = new FastGzip(Files.newOutputStream(packed))) {
                    copy(in, out, folder);
                }
                publish(packed, digest);
            }
            return digest;
        } finally {
            Files.deleteIfExists(plain);
            Files.deleteIfExists(packed);
        }
    }

    /// Stores a file unless the blob exists. A compressed file is kept as it is.
    ///
    /// @throws IOException also if its plain content has another digest
    void addFile(Path source, String digest) throws IOException {
        if (has(digest)) {
            return;
        }
        Path copy = partial();
        try {
            requireRoom(Files.size(source));
            Files.copy(source, copy, StandardCopyOption.REPLACE_EXISTING);
            Files.setAttribute(copy, "unix:mode", 0600);
            if (!accept(copy, digest)) {
                try (InputStream content = Files.newInputStream(copy)) {
                    if (!add(content).equals(digest)) {
                        throw new IOException(source + " does not have the digest " + digest);
                    }
                }
            }
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /// The SHA-256 of a blob's compressed file, in hexadecimal. It is computed once, since most layers are part of many images.
    String compressedDigest(String digest) throws IOException {
        String hex = compressedDigests.get(digest);
        if (hex == null) {
            hex = Sha256.ofFile(file(digest));
            compressedDigests.put(digest, hex);
        }
        return hex;
    }

    /// Samples the content, because compressing photos and archives is slow and saves nothing.
    private static final class FastGzip extends GZIPOutputStream {
        private static final int SAMPLE_BYTES = 8 << 10;
        private static final int SAMPLE_INTERVAL_BYTES = 256 << 10;

        private long unsampledBytes = SAMPLE_INTERVAL_BYTES;

        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            if (unsampledBytes >= SAMPLE_INTERVAL_BYTES && length >= SAMPLE_BYTES) {
                unsampledBytes = 0;
                try (var sample = new Deflater(Deflater.BEST_SPEED)) {
                    sample.setInput(bytes, offset, SAMPLE_BYTES);
                    sample.finish();
                    boolean shrinks = sample.deflate(new byte[SAMPLE_BYTES]) < SAMPLE_BYTES * 0.95;
                    def.setLevel(shrinks ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
                }
            }
            unsampledBytes += length;
            super.write(bytes, offset, length);
        }
    }

    /// The plain content of a stream that may be compressed with gzip.
    static InputStream unpacked(InputStream content) throws IOException {
        var in = new BufferedInputStream(content, BUFFER_BYTES);
        in.mark(2);
        boolean gzip = in.read() == 0x1f && in.read() == 0x8b;
        in.reset();
        return gzip ? new GZIPInputStream(in, BUFFER_BYTES) : in;
    }

    /// Copies a stream for as long as the disk of a directory has room.
    static void copy(InputStream in, OutputStream out, Path folder) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long unchecked = CHECK_EVERY_BYTES;
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            if (unchecked >= CHECK_EVERY_BYTES) {
                requireRoom(folder, 0);
                unchecked = 0;
            }
            out.write(buffer, 0, count);
            unchecked += count;
        }
    }

    /// Takes a file as another node stores it.
    ///
    /// @return false if its content has another digest
    boolean accept(Path partial, String digest) throws IOException {
        boolean whole = matches(partial, digest);
        if (whole) {
            publish(partial, digest);
        }
        return whole;
    }

    private void publish(Path partial, String digest) throws IOException {
        try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Files.move(partial, file(digest), StandardCopyOption.ATOMIC_MOVE);
        compressedDigests.remove(digest);
        AtomicFile.syncFolder(folder);
    }

    /// Reads all of it.
    boolean isWhole(String digest) throws IOException {
        return has(digest) && matches(file(digest), digest);
    }

    private static boolean matches(Path file, String digest) throws IOException {
        try (InputStream raw = Files.newInputStream(file);
                var in =
                        new DigestInputStream(
                                new GZIPInputStream(raw, BUFFER_BYTES), Sha256.algorithm())) {
            in.transferTo(OutputStream.nullOutputStream());
            return digestOf(in).equals(digest);
        } catch (ZipException | EOFException _) {
            return false;
        }
    }

    private static String digestOf(DigestInputStream read) {
        return "sha256:" + HexFormat.of().formatHex(read.getMessageDigest().digest());
    }

    /// The plain content of a configuration or manifest.
    byte[] document(String digest) throws IOException {
        try (InputStream raw = Files.newInputStream(file(digest));
                var in = new GZIPInputStream(raw)) {
            byte[] content = in.readNBytes(MAX_DOCUMENT_BYTES + 1);
            if (content.length > MAX_DOCUMENT_BYTES) {
                throw new IOException(
                        "its configuration is larger than " + new ByteSize(MAX_DOCUMENT_BYTES));
            }
            return content;
        }
    }

    /// Deletes all other files. Nothing may be on its way meanwhile.
    void retain(Set<String> digests) throws IOException {
        compressedDigests.keySet().retainAll(digests);
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file :
                        files.filter(each -> !digests.contains("sha256:" + each.getFileName()))
                                .toList()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
