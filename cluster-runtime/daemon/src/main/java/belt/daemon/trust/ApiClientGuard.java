package belt.daemon.trust;

import belt.http.server.PeerIdentity;
import belt.model.NodeId;
import belt.pki.CertificateRejected;
import belt.pki.Operator;
import belt.pki.SignedPath;
import belt.spec.ApiError;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Refuses clients that have lost their rights although their certificate is valid: former managers, and operators of a replaced CA. It
/// checks every request, because connections stay open and TLS sessions are resumed.
public final class ApiClientGuard {
    private record Verified(X509Certificate certificate, List<X509Certificate> roots) {}

    private static final int MAX_VERIFIED = 256;

    private final ApiTls tls;
    private final Predicate<NodeId> isManager;
    private final Set<Verified> verified = ConcurrentHashMap.newKeySet();

    public ApiClientGuard(ApiTls tls, Predicate<NodeId> isManager) {
        this.tls = tls;
        this.isManager = isManager;
    }

    /// @param forwarded whether the peer passes on another client's request
    /// @throws ApiError 403; 503 if a former manager forwards a request, so that its client tries another manager
    public void require(PeerIdentity peer, boolean forwarded) {
        if (!(peer instanceof PeerIdentity.Certificate client)) {
            return;
        }
        if (client.organization().equals(Operator.ORGANIZATION)) {
            requireTrusted(client);
        } else if (!isManager.test(new NodeId(client.commonName()))) {
            if (forwarded) {
                throw ApiError.unavailable(
                        "This node is not a swarm manager. It has been demoted or removed.");
            }
            throw new ApiError(
                    403, "node " + client.commonName() + " is not a manager of this cluster");
        }
    }

    private void requireTrusted(PeerIdentity.Certificate client) {
        var pair = new Verified(client.certificate(), tls.current().roots());
        if (verified.contains(pair)) {
            return;
        }
        try {
            SignedPath.require(
                    List.of(pair.certificate()),
                    pair.roots(),
                    pair.certificate().getNotAfter().toInstant());
        } catch (CertificateRejected _) {
            throw new ApiError(
                    403,
                    "the certificate of operator "
                            + client.commonName()
                            + " was issued by a CA that has been replaced");
        }
        if (verified.size() >= MAX_VERIFIED) {
            verified.clear();
        }
        verified.add(pair);
    }
}
