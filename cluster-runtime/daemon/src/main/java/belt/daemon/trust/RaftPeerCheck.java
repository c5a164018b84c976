package belt.daemon.trust;

import belt.model.NodeId;
import belt.pki.CertificateRejected;
import belt.pki.Member;
import belt.pki.PkiProblem;
import belt.pki.tls.ChainCheck;
import belt.pki.tls.MemberCheck;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Checks the peers of the Raft port. What it can demand depends on whether this node has a session with a leader.
///
/// With a leader, the list of managers is current, so removed and demoted nodes are refused. Without one, the list may be stale, so any
/// valid manager certificate is accepted. Listed managers are then also accepted outside their certificate's validity period: only a leader
/// renews certificates, so they must be able to elect one after any time powered off.
public record RaftPeerCheck(
        MemberCheck certificates, BooleanSupplier hasLeader, Predicate<NodeId> isManager)
        implements ChainCheck<Member> {
    @Override
    public Member verify(List<X509Certificate> chain) throws CertificateRejected {
        Member member = certificates.verifyIgnoringDates(chain);
        boolean listed = isManager.test(new NodeId(member.nodeId()));
        if (!hasLeader.getAsBoolean()) {
            return listed ? member : certificates.verify(chain);
        }
        if (!listed) {
            throw new CertificateRejected(
                    PkiProblem.REMOVED,
                    "node " + member.nodeId() + " is not a manager of this cluster");
        }
        return certificates.verify(chain);
    }
}
