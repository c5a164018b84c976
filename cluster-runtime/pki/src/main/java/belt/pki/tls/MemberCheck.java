package belt.pki.tls;

import belt.pki.CertificateRejected;
import belt.pki.CertificateRole;
import belt.pki.KeyUse;
import belt.pki.Member;
import belt.pki.NodeIdentity;
import belt.pki.PkiProblem;
import belt.pki.SignedPath;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Accepts the nodes of this cluster, by role. Cluster and roots are read from the current identity at each check, so a
/// replaced root takes effect at once.
///
/// The same CA signs the certificates of workers and managers: a check of the signature alone would let any worker into
/// Raft. So the role is always checked.
public final class MemberCheck implements ChainCheck<Member> {
    private final Supplier<NodeIdentity> identity;
    private final InstantSource clock;
    private final Set<CertificateRole> roles;
    private final Predicate<Member> removed;

    private MemberCheck(
            Supplier<NodeIdentity> identity,
            InstantSource clock,
            Set<CertificateRole> roles,
            Predicate<Member> removed) {
        this.identity = identity;
        this.clock = clock;
        this.roles = roles;
        this.removed = removed;
    }

    /// Managers of the cluster only: Raft peers, and servers on the cluster port.
    public static MemberCheck managersOnly(Supplier<NodeIdentity> identity, InstantSource clock) {
        return new MemberCheck(identity, clock, EnumSet.of(CertificateRole.MANAGER), _ -> false);
    }

    /// Every node of the cluster.
    public static MemberCheck anyMember(Supplier<NodeIdentity> identity, InstantSource clock) {
        return new MemberCheck(identity, clock, EnumSet.allOf(CertificateRole.class), _ -> false);
    }

    /// The same check, which also rejects nodes that were removed from the cluster although their certificates are
    /// still valid.
    ///
    /// @param isRemoved called on every handshake, so it must be fast and must not block
    public MemberCheck except(Predicate<Member> isRemoved) {
        return new MemberCheck(identity, clock, roles, isRemoved);
    }

    @Override
    public Member verify(List<X509Certificate> chain) throws CertificateRejected {
        return verify(chain, _ -> clock.instant());
    }

    /// Checks everything except the validity period. The caller needs another reason to trust the peer.
    public Member verifyIgnoringDates(List<X509Certificate> chain) throws CertificateRejected {
        return verify(chain, leaf -> leaf.getNotAfter().toInstant());
    }

    private Member verify(List<X509Certificate> chain, Function<X509Certificate, Instant> time)
            throws CertificateRejected {
        if (chain.isEmpty()) {
            throw new CertificateRejected(
                    PkiProblem.CERTIFICATE_MISSING, "peer has presented no certificate");
        }
        var leaf = chain.getFirst();
        var member = Member.of(leaf);
        var own = identity.get();
        if (!member.clusterId().equals(own.clusterId())) {
            throw new CertificateRejected(
                    PkiProblem.WRONG_CLUSTER,
                    "node "
                            + member.nodeId()
                            + " belongs to cluster "
                            + member.clusterId()
                            + ", this is cluster "
                            + own.clusterId());
        }
        SignedPath.require(chain, own.roots(), time.apply(leaf));
        KeyUse.CLIENT.require(leaf);
        KeyUse.SERVER.require(leaf);
        if (!roles.contains(member.role())) {
            throw new CertificateRejected(
                    PkiProblem.WRONG_ROLE,
                    "node "
                            + member.nodeId()
                            + " is "
                            + member.role().organizationalUnit()
                            + ", only "
                            + CertificateRole.MANAGER.organizationalUnit()
                            + " may do this");
        }
        if (removed.test(member)) {
            throw new CertificateRejected(
                    PkiProblem.REMOVED,
                    "node " + member.nodeId() + " was removed from the cluster");
        }
        return member;
    }
}
