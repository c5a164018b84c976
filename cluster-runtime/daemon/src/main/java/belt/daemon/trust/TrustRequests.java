package belt.daemon.trust;

import belt.api.CertificateMessage;
import belt.control.ca.CaLoader;
import belt.control.join.CertificateRecovery;
import belt.control.ops.ResourceOps;
import belt.model.NodeId;
import belt.pki.CertificateRejected;
import belt.pki.Member;
import belt.pki.PkiProblem;
import belt.pki.Validity;
import belt.pki.tls.MemberCheck;
import belt.store.Proposer;
import belt.store.Store;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiConsumer;

/// A manager's answers about certificates, membership and time on the cluster port.
public final class TrustRequests {
    private final Store store;
    private final InstantSource clock;
    private final MemberCheck members;
    private final CertificateRecovery recovery;
    private final ApiCertificateIssuer issuer;
    private final EnrollmentServer enrollments;

    public TrustRequests(Store store, Proposer proposer, CaLoader cas) {
        this.store = store;
        this.clock = cas.clock();
        this.members = MemberCheck.anyMember(cas.identity(), clock);
        this.recovery = new CertificateRecovery(store, proposer, cas);
        this.issuer = new ApiCertificateIssuer(store, new ResourceOps(store, proposer), clock);
        this.enrollments = new EnrollmentServer(store, issuer);
    }

    /// Checks a peer's certificate.
    ///
    /// @param outdated receives the node and a status message if only the dates are wrong
    public Member admit(List<X509Certificate> chain, BiConsumer<NodeId, String> outdated)
            throws CertificateRejected {
        try {
            return members.verify(chain);
        } catch (CertificateRejected e) {
            if (e.code() == PkiProblem.EXPIRED || e.code() == PkiProblem.NOT_YET_VALID) {
                outdated.accept(
                        new NodeId(members.verifyIgnoringDates(chain).nodeId()),
                        "its certificate "
                                + Validity.of(chain.getFirst()).describeViolation(clock.instant()));
            }
            throw e;
        }
    }

    public CertificateMessage.MemberStatus status(NodeId node) {
        return new CertificateMessage.MemberStatus(
                node, store.read(view -> view.node(node)).isPresent());
    }

    public CertificateMessage.ClockReading time() {
        return new CertificateMessage.ClockReading(clock.instant());
    }

    public CertificateRecovery recovery() {
        return recovery;
    }

    public ApiCertificateIssuer issuer() {
        return issuer;
    }

    public EnrollmentServer enrollments() {
        return enrollments;
    }
}
