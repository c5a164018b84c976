package belt.daemon.join;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.api.SessionMessage;
import belt.api.SessionMessage.ManagerAddress;
import belt.control.join.CaServer;
import belt.core.BeltException;
import belt.daemon.config.HostPort;
import belt.daemon.stream.Exchange;
import belt.model.NodeId;
import belt.pki.CertificateRejected;
import belt.pki.CertificateRequest;
import belt.pki.Challenge;
import belt.pki.Member;
import belt.pki.NodeIdentity;
import belt.pki.Pem;
import belt.pki.PkiProblem;
import belt.pki.SignedPath;
import belt.pki.tls.ChainCheck;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.MemberCheck;
import belt.transport.DialOptions;
import belt.transport.StreamClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks the other managers for this node's role, before it resumes the log of an earlier run. In the meantime the
/// cluster may have continued without it (`--force-new-cluster`): two managers that return together with the old log
/// would otherwise elect a leader of their own. The request is a certificate renewal, which only a leader answers;
/// without a leader, the node resumes its previous role. A certificate outside its validity period is recovered instead.
public final class RoleQuery {
    private static final Logger LOG = LoggerFactory.getLogger(RoleQuery.class);

    /// Only managers that neither answer nor refuse the connection take that long, and only if no leader answers.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final StreamClient client;
    private final CurrentIdentity identity;
    private final InstantSource clock;
    private final String site;
    private final CertificateRequest request = CertificateRequest.create();

    /// A manager's reply.
    public sealed interface Word {}

    /// @param identity this node's identity, with the role that the leader has assigned
    public record As(NodeIdentity identity) implements Word {}

    /// The node was removed from the cluster.
    public record Removed() implements Word {}

    /// The leader did not issue a certificate.
    public record Refused(String reason) implements Word {}

    /// @param others other managers to ask; none if it named none
    private record Unknown(List<ManagerAddress> others) implements Word {}

    private static final Word NOTHING = new Unknown(List.of());

    /// @param site this node's
    public RoleQuery(
            StreamClient client, CurrentIdentity identity, InstantSource clock, String site) {
        this.site = site;
        this.client = client;
        this.identity = identity;
        this.clock = clock;
    }

    /// @param managers the last known addresses of the managers, this node's included
    /// @return the leader's reply, {@link As}, {@link Removed} or {@link Refused}; empty if no leader answers
    public Optional<Word> ask(List<ManagerAddress> managers) throws InterruptedException {
        return askAll(managers, this::word);
    }

    /// Asks for a certificate in case the node CA was replaced while this worker was away.
    ///
    /// @return {@link As} or {@link Refused}; empty if the CA is unchanged or no leader answers
    public Optional<Word> askForReadmission(List<ManagerAddress> managers)
            throws InterruptedException {
        return askAll(managers, this::readmission);
    }

    private Optional<Word> askAll(
            List<ManagerAddress> managers, Function<ManagerAddress, Word> question)
            throws InterruptedException {
        var asked = new HashSet<NodeId>();
        asked.add(new NodeId(identity.get().nodeId()));
        var words = new LinkedBlockingQueue<Word>();
        int open = ask(managers, asked, words, question);
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (open > 0) {
            Word word = words.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (!(word instanceof Unknown(var others))) {
                return Optional.ofNullable(word); // null after the timeout
            }
            open += ask(others, asked, words, question) - 1;
        }
        return Optional.empty();
    }

    private int ask(
            List<ManagerAddress> managers,
            Set<NodeId> asked,
            BlockingQueue<Word> words,
            Function<ManagerAddress, Word> question) {
        int count = 0;
        for (ManagerAddress manager : managers) {
            if (asked.add(manager.nodeId())) {
                Thread.ofVirtual()
                        .name("role of this node, " + manager.nodeId())
                        .start(() -> words.add(question.apply(manager)));
                count++;
            }
        }
        return count;
    }

    private Word word(ManagerAddress manager) {
        try {
            NodeIdentity own = identity.get();
            boolean valid = own.period().contains(clock.instant());
            var options =
                    new DialOptions(
                            HostPort.of(manager.clusterFrom(site)),
                            valid ? identity : null,
                            MemberCheck.managersOnly(identity, clock),
                            DialOptions.DEADLINE);
            try (var exchange = Exchange.open(client, options)) {
                return interpret(
                        exchange.ask(
                                valid
                                        ? new CertificateMessage.RenewRequest(request.pem())
                                        : recovery(own),
                                TIMEOUT));
            }
        } catch (BeltException e) {
            LOG.debug("manager {} did not return this node's role: {}", manager, e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return NOTHING;
    }

    /// The manager cannot be authenticated, so the reply is. The request contains no secret.
    private Word readmission(ManagerAddress manager) {
        NodeIdentity own = identity.get();
        ChainCheck<Member> ofAnotherCa =
                chain -> {
                    Member member = Member.of(chain.getFirst());
                    if (!member.clusterId().equals(own.clusterId())
                            || SignedPath.isSignedBy(chain.getFirst(), own.roots())) {
                        throw new CertificateRejected(
                                PkiProblem.UNTRUSTED, "the manager has no new CA of this cluster");
                    }
                    return member;
                };
        try (var exchange =
                Exchange.open(
                        client,
                        new DialOptions(
                                HostPort.of(manager.clusterFrom(site)),
                                null,
                                ofAnotherCa,
                                DialOptions.DEADLINE))) {
            return switch (exchange.ask(recovery(own), TIMEOUT)) {
                case CertificateMessage.Readmitted reply
                        when SignedPath.leadsTo(
                                own.roots(),
                                Pem.certificates(reply.crossSigned()),
                                Pem.certificates(reply.roots())) ->
                        new As(request.identity(reply.certificate(), reply.roots()));
                case SessionMessage.Redirect(var others) -> new Unknown(others);
                case SessionMessage.Removed(var text) -> new Refused(text);
                case Message.Refusal refusal -> interpret(refusal);
                default -> NOTHING;
            };
        } catch (BeltException e) {
            LOG.debug("manager {} did not readmit this node: {}", manager, e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return NOTHING;
    }

    /// For the leader itself, which cannot connect to its own port without a valid certificate.
    public Word askLocally(CaServer ca) {
        return interpret(
                ca.renew(
                        new NodeId(identity.get().nodeId()),
                        new CertificateMessage.RenewRequest(request.pem())));
    }

    private Message recovery(NodeIdentity own) {
        return new CertificateMessage.RecoverRequest(
                request.pem(),
                Pem.of(own.credentials().chain()),
                new Challenge(request.pem()).answer(own.credentials().key()));
    }

    private Word interpret(Message answer) {
        return switch (answer) {
            case CertificateMessage.RenewReply reply ->
                    new As(request.identity(reply.certificate(), reply.rootCertificate()));
            case SessionMessage.Removed _ -> new Removed();
            case SessionMessage.Redirect(var others) -> new Unknown(others);
            case Message.Refusal(var code, var text) when code.equals(Message.Refusal.NOT_SIGNED) ->
                    new Refused(text);
            default -> NOTHING;
        };
    }
}
