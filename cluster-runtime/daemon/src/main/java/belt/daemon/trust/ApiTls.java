package belt.daemon.trust;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.Secret;
import belt.daemon.config.DaemonProblem;
import belt.pki.CertificateRejected;
import belt.pki.Credentials;
import belt.pki.Pem;
import belt.pki.SignedPath;
import belt.pki.tls.ApiClientCheck;
import belt.pki.tls.CheckingTrustManager;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.CurrentKeyManager;
import belt.pki.tls.TlsContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The certificate, key and trusted roots of the node's Docker API. The files are read again when they change, so neither a renewal nor a
/// new operator CA needs a restart. The object's lock guards the fields.
public final class ApiTls {
    private static final Logger LOG = LoggerFactory.getLogger(ApiTls.class);

    /// @param roots of the operator CA; several while it is being replaced
    public record Material(Credentials credentials, List<X509Certificate> roots) {}

    private record FileVersion(@Nullable Object inode, FileTime modified, long size) {}

    private final Path certificate;
    private final Path nextCertificate;
    private final Path key;
    private final Path roots;
    private List<FileVersion> versions = List.of();
    private @Nullable Material material;
    private Runnable onCreated = () -> {};

    public ApiTls(Path folder) {
        this.certificate = folder.resolve("server.pem");
        this.nextCertificate = folder.resolve("server.pem.next");
        this.key = folder.resolve("server-key.pem");
        this.roots = folder.resolve("ca.pem");
    }

    /// False until the node has its first certificate.
    public boolean exists() {
        return Files.exists(certificate);
    }

    /// The content of the files. While they are unusable, for example halfway through a replacement, their last usable content.
    ///
    /// @throws BeltException if they have never been usable
    public synchronized Material current() {
        try {
            if (material == null) {
                finishReplacement();
            }
            List<FileVersion> found = List.of(version(certificate), version(key), version(roots));
            if (material == null || !found.equals(versions)) {
                material =
                        new Material(
                                Credentials.of(
                                        Files.readString(certificate),
                                        Secret.of(Files.readString(key))),
                                Pem.certificates(Files.readString(roots)));
                versions = found;
            }
            return material;
        } catch (IOException | BeltException e) {
            if (material == null) {
                throw e instanceof BeltException problem ? problem : unusable(e);
            }
            LOG.debug("keeping the previous TLS files of the API: {}", e.getMessage());
            return material;
        }
    }

    /// Replaces the trusted roots.
    synchronized void trust(String pem) {
        try {
            AtomicFile.of(roots).withMode("rw-r--r--").write(pem);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /// Replaces the key and the certificate. After a crash between the two, the next start finishes the replacement.
    synchronized void replace(Credentials next) {
        try {
            AtomicFile.of(nextCertificate).withMode("rw-r--r--").write(Pem.of(next.chain()));
            AtomicFile.of(key).withMode("rw-------").write(Pem.of(next.key()).reveal());
            Files.move(nextCertificate, certificate, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private void finishReplacement() throws IOException {
        if (Files.isRegularFile(nextCertificate)) {
            try {
                Credentials.of(Files.readString(nextCertificate), Secret.of(Files.readString(key)));
                Files.move(nextCertificate, certificate, StandardCopyOption.ATOMIC_MOVE);
            } catch (BeltException.InvalidInput _) {
                // The key was not replaced, so the old certificate still matches it.
            }
        }
    }

    private static FileVersion version(Path file) throws IOException {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return new FileVersion(
                attributes.fileKey(), attributes.lastModifiedTime(), attributes.size());
    }

    /// @throws BeltException if the files are unusable
    public SSLContext serverContext(CurrentIdentity identity, InstantSource clock) {
        current();
        return TlsContexts.of(
                new CurrentKeyManager(() -> current().credentials()),
                new CheckingTrustManager(chain ->
                        new ApiClientCheck(current().roots(), identity, clock).verify(chain)));
    }

    /// Runs an action once the files exist, which may be now.
    public synchronized void whenCreated(Runnable action) {
        if (exists()) {
            action.run();
        } else {
            onCreated = action;
        }
    }

    /// Writes the first files. Provisioning may be writing its own at the same time, the key before the certificate; they are never overwritten.
    synchronized void create(String pem, Secret keyPem, String rootPem) {
        if (exists()) {
            return;
        }
        var credentials = Credentials.of(pem, keyPem);
        try {
            Files.createDirectories(
                    key.resolveSibling(".").normalize(),
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
            AtomicFile.of(roots).withMode("rw-r--r--").write(rootPem);
            if (Files.exists(key)
                    && Files.getLastModifiedTime(key)
                            .toInstant()
                            .plusSeconds(60)
                            .isBefore(Files.getLastModifiedTime(roots).toInstant())) {
                Files.delete(key); // left by an interrupted attempt
            }
            writeNew(key, keyPem.reveal(), "rw-------");
            writeNew(certificate, pem, "rw-r--r--");
        } catch (IOException e) {
            throw unusable(e);
        }
        LOG.info(
                "first API certificate, expires at {}",
                credentials.certificate().getNotAfter().toInstant());
        onCreated.run();
    }

    private static void writeNew(Path file, String text, String mode) throws IOException {
        Path complete = file.resolveSibling(file.getFileName() + ".first");
        AtomicFile.of(complete).withMode(mode).write(text);
        try {
            Files.createLink(file, complete);
        } finally {
            Files.delete(complete);
        }
    }

    /// Installs a renewed certificate. The key stays, so one atomic write is enough.
    ///
    /// @throws BeltException if the certificate does not match the files, or is not valid now
    public synchronized void install(String pem, Instant now) {
        try {
            var renewed = Credentials.of(pem, Secret.of(Files.readString(key)));
            SignedPath.require(renewed.chain(), current().roots(), now);
            AtomicFile.of(certificate)
                    .withMode(
                            PosixFilePermissions.toString(
                                    Files.getPosixFilePermissions(certificate)))
                    .write(pem);
            LOG.info(
                    "new API certificate, expires at {}",
                    renewed.certificate().getNotAfter().toInstant());
        } catch (CertificateRejected e) {
            throw e.toProblem();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private BeltException unusable(Exception cause) {
        return new BeltException.OperationFailed(
                DaemonProblem.STATE,
                "TLS files in "
                        + certificate.getParent()
                        + " cannot be used: "
                        + cause.getMessage(),
                cause);
    }
}
