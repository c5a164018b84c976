package belt.agent.upgrade;

import belt.core.AtomicFile;
import belt.core.Deadline;
import belt.core.Sha256;
import belt.model.upgrade.Bundle;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The archives of upgrades on this node, each named by its digest. For one thread.
///
/// @param directory a manager serves what it has here
/// @param shared a worker serves what it has here, for an hour after beltd starts
public record BundleArchives(Path directory, Path shared, Client client) {

    /// An operator uploads an archive before the upgrade that names it is stored.
    private static final Duration UNCLAIMED = Duration.ofHours(1);

    @FunctionalInterface
    public interface Client {
        /// @return empty if the node is busy
        Optional<InputStream> open(InetSocketAddress node, String path) throws IOException;
    }

    /// A node that may have an archive.
    ///
    /// @param patience how long it may take to send all of it
    record Source(InetSocketAddress address, Duration patience) {}

    boolean has(Bundle bundle) {
        return Files.isRegularFile(directory.resolve(bundle.digest()));
    }

    /// The archive, verified, from this disk or from the first source that has it.
    ///
    /// @param wanted ends the download when it turns false
    /// @throws IOException other than {@link Unavailable} if this disk fails
    Path fetch(Bundle bundle, List<Source> sources, BooleanSupplier wanted) throws IOException {
        Path file = directory.resolve(bundle.digest());
        if (has(bundle) && Sha256.ofFile(file).equals(bundle.digest())) {
            return file;
        }
        Files.createDirectories(directory);
        var failure = new Unavailable("no other node has it", false);
        for (Source source : sources) {
            try {
                download(bundle, source, file, wanted);
                return file;
            } catch (Unavailable e) {
                failure =
                        new Unavailable(
                                source.address().getHostString() + ": " + e.getMessage(),
                                e.busy || failure.busy);
            }
        }
        throw failure;
    }

    private void download(Bundle bundle, Source source, Path file, BooleanSupplier wanted)
            throws IOException {
        Deadline deadline = Deadline.in(source.patience());
        try (InputStream in = open(source, bundle)) {
            AtomicFile.of(file)
                    .write(out ->
                            copy(
                                    bundle,
                                    in,
                                    out,
                                    () -> wanted.getAsBoolean() && !deadline.passed()));
        }
    }

    private InputStream open(Source source, Bundle bundle) throws Unavailable {
        Optional<InputStream> body;
        try {
            body = client.open(source.address(), "/bundle/" + bundle.digest());
        } catch (IOException e) {
            throw new Unavailable(String.valueOf(e.getMessage()), false);
        }
        return body.orElseThrow(() -> new Unavailable("it is busy", true));
    }

    private static void copy(
            Bundle bundle, InputStream in, OutputStream out, BooleanSupplier continues)
            throws IOException {
        MessageDigest digest = Sha256.algorithm();
        byte[] buffer = new byte[1 << 16];
        for (long left = bundle.sizeBytes(); left > 0; ) {
            if (!continues.getAsBoolean()) {
                throw new Unavailable("the download took too long", false);
            }
            int count = read(in, buffer, (int) Math.min(buffer.length, left));
            digest.update(buffer, 0, count);
            out.write(buffer, 0, count);
            left -= count;
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(bundle.digest())) {
            throw new Unavailable("its copy has another digest", false);
        }
    }

    private static int read(InputStream in, byte[] buffer, int length) throws Unavailable {
        int count;
        try {
            count = in.read(buffer, 0, length);
        } catch (IOException e) {
            throw new Unavailable(String.valueOf(e.getMessage()), false);
        }
        if (count < 0) {
            throw new Unavailable("its copy is too short", false);
        }
        return count;
    }

    /// Lets the next run of beltd pass the archive on.
    void share(Bundle bundle) throws IOException {
        if (has(bundle)) {
            Files.createDirectories(shared);
            Files.move(
                    directory.resolve(bundle.digest()),
                    shared.resolve(bundle.digest()),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /// Frees the space of an archive that this node cannot install.
    void discard(Bundle bundle) throws IOException {
        Files.deleteIfExists(directory.resolve(bundle.digest()));
        Files.deleteIfExists(shared.resolve(bundle.digest()));
    }

    /// Deletes all other archives, unless they are new.
    void retain(Collection<String> digests, Instant now) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (var files = Files.list(directory)) {
            for (Path file : files.toList()) {
                if (!digests.contains(String.valueOf(file.getFileName()))
                        && Files.getLastModifiedTime(file)
                                .toInstant()
                                .plus(UNCLAIMED)
                                .isBefore(now)) {
                    Files.delete(file);
                }
            }
        }
    }
}
