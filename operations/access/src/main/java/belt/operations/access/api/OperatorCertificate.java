package belt.operations.access.api;

import belt.client.Credentials;
import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.group.GroupLabels;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.state.ClusterState;
import belt.pki.CertificateRejected;
import belt.pki.Operator;
import belt.pki.Validity;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The certificate with which the operator calls the nodes' APIs. Thread-safe: the object's lock guards the cached credentials.
public final class OperatorCertificate {
    /// A file lock excludes only other processes, and one process has several instances.
    private static final Object RENEWAL = new Object();

    private final ClusterState cluster;
    private final InstantSource clock;
    private final Optional<Secret> key;
    private @Nullable Credentials credentials;
    private long readMillis;

    public OperatorCertificate(ClusterState cluster, InstantSource clock) {
        this(cluster, clock, Optional.empty());
    }

    /// @param key replaces the folder's key file
    public OperatorCertificate(ClusterState cluster, InstantSource clock, Optional<Secret> key) {
        this.key = key;
        this.cluster = cluster;
        this.clock = clock;
    }

    /// Renews the certificate if more than half of its lifetime has passed and the CA's key is available. Reads it again if the
    /// command has replaced its file.
    public synchronized Credentials credentials() {
        long modified = modifiedMillis();
        if (credentials == null
                || (modified != 0 && modified != readMillis)
                || (aged(credentials) && canRenew())) {
            Credentials read = hasCertificate() ? stored() : null;
            if (read == null || aged(read)) {
                read = renewed(read);
                modified = modifiedMillis();
            }
            credentials = read;
            readMillis = modified;
        }
        return credentials;
    }

    /// Whether there is a certificate, or one can be issued.
    public boolean isAvailable() {
        return hasCertificate() || canRenew();
    }

    /// Zero if the file does not exist.
    private long modifiedMillis() {
        return cluster.certificates().resolve("cert.pem").toFile().lastModified();
    }

    private Credentials stored() {
        try {
            return key.isPresent()
                    ? Credentials.read(cluster.certificates(), key.get())
                    : Credentials.read(cluster.certificates());
        } catch (BeltException.MissingCredentials e) {
            throw canRenew() ? e.withRemedy("belt cert renew") : e;
        }
    }

    private Credentials renewed(@Nullable Credentials old) {
        if (!canRenew()) {
            return old == null ? Credentials.read(cluster.certificates()) : old;
        }
        var keys = new ClusterKeys(cluster, clock);
        String user =
                old != null && isAutoscaler(old)
                        ? GroupLabels.SERVICE
                        : System.getProperty("user.name", "operator");
        if (!cluster.access().writes()) {
            return keys.withPassingCertificate(user, Credentials::read);
        }
        synchronized (RENEWAL) {
            if (old == null) {
                keys.ensureClientCertificate(user);
            } else {
                renewExclusively(keys, user);
            }
            return Credentials.read(cluster.certificates());
        }
    }

    private static boolean isAutoscaler(Credentials credentials) {
        try {
            return Operator.of(credentials.certificate()).name().equals(GroupLabels.SERVICE);
        } catch (CertificateRejected _) {
            return false;
        }
    }

    /// The autoscaler and a command may renew at the same time, and must not mix their keys and certificates.
    private void renewExclusively(ClusterKeys keys, String user) {
        Path file = cluster.pki().resolve("renewal.lock");
        try (var channel =
                        FileChannel.open(
                                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = channel.lock()) {
            AtomicFile.giveToOwnerOf(cluster.pki(), file);
            keys.ensureClientCertificate(user);
        } catch (IOException | OverlappingFileLockException _) {
            keys.ensureClientCertificate(user); // some file systems have no locks
        }
    }

    private boolean hasCertificate() {
        return Files.exists(cluster.folder().resolve("certs/cert.pem"));
    }

    private boolean canRenew() {
        return Files.isWritable(cluster.folder().resolve("pki/ca-key.pem"));
    }

    private boolean aged(Credentials own) {
        return Validity.of(own.certificate()).needsRenewal(clock.instant());
    }
}
