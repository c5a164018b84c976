package belt.pki.tls;

import belt.pki.CertificateRejected;
import belt.pki.DistinguishedName;
import belt.pki.KeyUse;
import belt.pki.Operator;
import belt.pki.PkiProblem;
import belt.pki.SignedPath;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;

/// Accepts on the Docker API: clients of the operator CA, and managers of the cluster, which forward requests.
public final class ApiClientCheck implements ChainCheck<ApiClient> {
    private final List<X509Certificate> operatorRoots;
    private final CurrentIdentity identity;
    private final InstantSource clock;
    private final MemberCheck managers;

    /// @param operatorRoots the content of `ca.pem` in the daemon's TLS folder
    /// @param identity this node's identity; while the node is in no cluster, only operators are accepted
    public ApiClientCheck(
            List<X509Certificate> operatorRoots, CurrentIdentity identity, InstantSource clock) {
        this.operatorRoots = List.copyOf(operatorRoots);
        this.identity = identity;
        this.clock = clock;
        this.managers = MemberCheck.managersOnly(identity, clock);
    }

    @Override
    public ApiClient verify(List<X509Certificate> chain) throws CertificateRejected {
        if (chain.isEmpty()) {
            throw new CertificateRejected(
                    PkiProblem.CERTIFICATE_MISSING, "client has presented no certificate");
        }
        var leaf = chain.getFirst();
        var name = DistinguishedName.of(leaf.getSubjectX500Principal());
        if (Operator.ORGANIZATION.equals(name.organization()) || identity.find().isEmpty()) {
            SignedPath.require(chain, operatorRoots, clock.instant());
            KeyUse.CLIENT.require(leaf);
            return new ApiClient.OfOperator(Operator.of(leaf));
        }
        return new ApiClient.OfManager(managers.verify(chain));
    }
}
