package belt.simulator;

import belt.api.JoinMessage;
import belt.api.Protocol;
import belt.api.SessionMessage;
import belt.core.BeltException;
import belt.core.Secret;
import belt.daemon.stream.Exchange;
import belt.model.Availability;
import belt.model.NodeDescription;
import belt.pki.CertificateRejected;
import belt.pki.CertificateRequest;
import belt.pki.Challenge;
import belt.pki.Credentials;
import belt.pki.JoinToken;
import belt.pki.Member;
import belt.pki.NodeIdentity;
import belt.pki.Pem;
import belt.pki.tls.ChainCheck;
import belt.pki.tls.TokenCheck;
import belt.transport.DialOptions;
import belt.transport.StreamClient;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Joins nodes with one token, as `belt.daemon.join.Joining` does, but without what each real node does on a machine of
/// its own: requests are made before, and what is equal for all nodes is verified for the first one only.
final class JoinCalls {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// @param managers as the manager has listed them
    /// @param description with the node's certificate
    record Joined(
            NodeIdentity identity,
            List<SessionMessage.ManagerAddress> managers,
            NodeDescription description) {}

    /// What the first certificate showed about the cluster's CA.
    private record Trusted(
            String rootPem, List<X509Certificate> roots, NodeDescription.TlsInfo tls) {}

    private final StreamClient client;
    private final JoinToken token;
    private final DialOptions dialOptions;
    private final AtomicReference<@Nullable Trusted> trusted = new AtomicReference<>();

    /// @param manager host:port, with a numeric host
    JoinCalls(StreamClient client, String manager, Secret token, InstantSource clock) {
        this.client = client;
        this.token = JoinToken.parse(token);
        int colon = manager.lastIndexOf(':');
        this.dialOptions =
                new DialOptions(
                        new InetSocketAddress(
                                manager.substring(0, colon),
                                Integer.parseInt(manager.substring(colon + 1))),
                        null,
                        new VerifiedOnce(new TokenCheck(this.token, clock)),
                        TIMEOUT);
    }

    /// Opens a connection, and closes it again.
    void connect() throws InterruptedException, SimulationFailed {
        try {
            Exchange.open(client, dialOptions).close();
        } catch (BeltException e) {
            throw new SimulationFailed("the manager cannot be reached: " + e.getMessage(), e);
        }
    }

    /// @param description what the node is going to report; the reply adds what is known about its certificate
    Joined join(NodeDescription description, String address, CertificateRequest request)
            throws InterruptedException, SimulationFailed {
        String hostname = description.hostname();
        try (var exchange = Exchange.open(client, dialOptions)) {
            var message =
                    new JoinMessage.JoinRequest(
                            Protocol.OLDEST,
                            Protocol.VERSION,
                            token.text(),
                            request.pem(),
                            hostname,
                            address,
                            Availability.ACTIVE,
                            "",
                            description);
            if (!(exchange.ask(message, TIMEOUT) instanceof JoinMessage.JoinReply reply)) {
                throw new SimulationFailed(hostname + " was not accepted");
            }
            Trusted ca = trusted(request, reply);
            NodeIdentity identity = identity(request, reply, ca);
            var challenge = new Challenge(reply.challenge());
            exchange.keepFor(
                    identity, new JoinMessage.KeyProof(challenge.answer(request.privateKey())));
            return new Joined(identity, reply.managers(), description.withTls(ca.tls()));
        } catch (BeltException | CertificateRejected e) {
            throw new SimulationFailed(hostname + ": " + e.getMessage(), e);
        }
    }

    private Trusted trusted(CertificateRequest request, JoinMessage.JoinReply reply) {
        Trusted known = trusted.get();
        if (known != null && known.rootPem().equals(reply.rootCertificate())) {
            return known;
        }
        NodeIdentity first = request.identity(reply.certificate(), reply.rootCertificate());
        var made =
                new Trusted(
                        reply.rootCertificate(),
                        first.roots(),
                        NodeDescription.TlsInfo.of(first.rootPem(), first.issuer()));
        trusted.set(made);
        return made;
    }

    private static NodeIdentity identity(
            CertificateRequest request, JoinMessage.JoinReply reply, Trusted ca)
            throws CertificateRejected {
        List<X509Certificate> chain = Pem.certificates(reply.certificate());
        return new NodeIdentity(
                Member.of(chain.getFirst()),
                new Credentials(request.privateKey(), chain, ca.roots()),
                ca.roots());
    }

    /// Verifies a manager's certificates when they are seen for the first time.
    private static final class VerifiedOnce implements ChainCheck<Member> {
        private record Seen(List<X509Certificate> chain, Member member) {}

        private final ChainCheck<Member> check;
        private final AtomicReference<@Nullable Seen> last = new AtomicReference<>();

        VerifiedOnce(ChainCheck<Member> check) {
            this.check = check;
        }

        @Override
        public Member verify(List<X509Certificate> chain) throws CertificateRejected {
            Seen seen = last.get();
            if (seen != null && seen.chain().equals(chain)) {
                return seen.member();
            }
            Member member = check.verify(chain);
            last.set(new Seen(List.copyOf(chain), member));
            return member;
        }
    }
}
