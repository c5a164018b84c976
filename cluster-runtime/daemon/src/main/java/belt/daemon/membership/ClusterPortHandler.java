package belt.daemon.membership;

import belt.agent.image.ImageExchange;
import belt.api.AttachmentMessage;
import belt.api.CertificateMessage;
import belt.api.ImageMessage;
import belt.api.JoinMessage;
import belt.api.KernelMessage;
import belt.api.Message;
import belt.api.MessageCodec;
import belt.api.RoleMessage;
import belt.api.SessionMessage;
import belt.api.TaskMessage;
import belt.api.VolumeMessage;
import belt.control.dispatcher.ManagerDirectory;
import belt.control.join.CaServer;
import belt.control.join.JoinAnswer;
import belt.core.codec.MalformedException;
import belt.daemon.stream.StreamLink;
import belt.daemon.trust.TrustRequests;
import belt.model.NodeId;
import belt.pki.CertificateRejected;
import belt.pki.Challenge;
import belt.pki.Member;
import belt.transport.CloseCause;
import belt.transport.Stream;
import belt.transport.StreamListener;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles the streams on a manager's cluster port: peers without a certificate may request to join, members have their
/// session; a manager that is not the leader redirects to the leader.
public final class ClusterPortHandler implements StreamListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterPortHandler.class);

    private final CaServer caServer;
    private final TrustRequests trust;
    private final ManagerDirectory managers;
    private final Supplier<Optional<ImageExchange>> images;
    private final AtomicReference<@Nullable LeaderRole> leading = new AtomicReference<>();
    private final ConcurrentHashMap<Stream, StreamLink> links = new ConcurrentHashMap<>();

    /// Nodes that were accepted on a stream and have not proven yet that they hold their key.
    private final ConcurrentHashMap<Stream, Newcomer> newcomers = new ConcurrentHashMap<>();

    public ClusterPortHandler(
            CaServer caServer,
            TrustRequests trust,
            ManagerDirectory managers,
            Supplier<Optional<ImageExchange>> images) {
        this.images = images;
        this.caServer = caServer;
        this.trust = trust;
        this.managers = managers;
    }

    /// Checks a peer's certificate. The leader shows an expiry in the node's status.
    Member admit(List<X509Certificate> chain) throws CertificateRejected {
        return trust.admit(
                chain,
                (node, reason) ->
                        Optional.ofNullable(leading.get())
                                .ifPresent(leader -> leader.dispatcher().rejected(node, reason)));
    }

    /// This manager became leader.
    public void lead(LeaderRole role) {
        leading.set(role);
    }

    /// This manager lost leadership: every node has to find the new leader.
    public void follow() {
        leading.set(null);
        links.keySet()
                .forEach(stream -> {
                    StreamLink.send(stream, toLeader());
                    stream.close();
                });
    }

    @Override
    public Calls calls() {
        return Calls.ON_EVENT_LOOP;
    }

    @Override
    public void onOpen(Stream stream) {
        if (!stream.peer().anonymous()) {
            link(stream);
        }
    }

    private void link(Stream stream) {
        var id = new NodeId(stream.peer().requireMember().nodeId());
        links.put(stream, new StreamLink(stream, id));
    }

    @Override
    public void onFrame(Stream stream, byte kind, byte[] payload) {
        Optional<Message> message;
        try {
            message = MessageCodec.decode(kind, payload);
        } catch (MalformedException e) {
            LOG.warn("closing stream of {}: {}", stream.peer(), e.getMessage());
            stream.close();
            return;
        }
        StreamLink link = links.get(stream);
        message.ifPresent(m -> {
            if (link == null) {
                stranger(stream, m);
            } else {
                member(link, m);
            }
        });
    }

    private void stranger(Stream stream, Message message) {
        switch (message) {
            case JoinMessage.RootRequest _ -> StreamLink.send(stream, caServer.root());
            case JoinMessage.JoinRequest request -> {
                if (leading.get() == null) {
                    StreamLink.send(stream, new SessionMessage.Redirect(managers.managers()));
                } else {
                    aside(() ->
                            caServer.join(request, stream.peer().host())
                                    .whenComplete((answer, failure) ->
                                            StreamLink.send(
                                                    stream,
                                                    failure == null
                                                            ? challenged(stream, answer)
                                                            : new Message.Refusal(
                                                                    "busy",
                                                                    String.valueOf(
                                                                            failure
                                                                                    .getMessage())))));
                }
            }
            case CertificateMessage.ClockReading _ -> StreamLink.send(stream, trust.time());
            case CertificateMessage.RecoverRequest request -> {
                LeaderRole leader = leading.get();
                aside(() ->
                        StreamLink.send(
                                stream,
                                leader == null
                                        ? toLeader()
                                        : trust.recovery()
                                                .recover(
                                                        request,
                                                        leader.dispatcher()::isConnected)));
            }
            case JoinMessage.KeyProof(var signature) -> {
                Newcomer newcomer = newcomers.remove(stream);
                Member member = newcomer == null ? null : newcomer.prove(signature).orElse(null);
                if (member == null) {
                    LOG.warn("closing stream of {}: it has not proven its key", stream.peer());
                    stream.close();
                } else {
                    stream.identify(member);
                    link(stream);
                }
            }
            default ->
                    StreamLink.send(
                            stream,
                            new Message.Refusal("no-certificate", "join the cluster first"));
        }
    }

    /// Lets a node that was accepted continue on its stream, if it proves its key.
    private Message challenged(Stream stream, JoinAnswer answer) {
        if (!(answer instanceof JoinAnswer.Admitted(var reply, var member, var key))) {
            return answer.message();
        }
        var challenge = Challenge.create();
        newcomers.put(stream, new Newcomer(member, key, challenge));
        if (!stream.isOpen()) { // and `onClose` has perhaps returned already
            newcomers.remove(stream);
        }
        return reply.withChallenge(challenge.text());
    }

    /// Contains no manager while there is no leader: a node tries the first of its list next.
    private SessionMessage.Redirect toLeader() {
        return new SessionMessage.Redirect(
                managers.leader().isPresent() ? managers.managers() : List.of());
    }

    private void member(StreamLink link, Message message) {
        if (message instanceof ImageMessage.ToHolder request) { // followers answer too
            images.get().ifPresentOrElse(each -> each.serve(link.stream(), request), link::close);
            return;
        }
        LeaderRole leader = leading.get();
        if (leader == null) {
            link.send(toLeader());
            return;
        }
        // The dispatcher checks greetings itself, away from the event loop.
        if (!(message instanceof SessionMessage.Hello)
                && !leader.dispatcher().isSession(link)
                && !trust.status(link.nodeId()).member()) {
            link.send(
                    new SessionMessage.Removed(
                            "Permission denied: node "
                                    + link.nodeId()
                                    + " was removed from swarm"));
            link.close();
            return;
        }
        switch (message) {
            case CertificateMessage.CertificateReport report ->
                    aside(() -> {
                        link.send(trust.status(link.nodeId()));
                        trust.recovery().record(link.nodeId(), report);
                    });
            case CertificateMessage.ApiKeyRequest request ->
                    aside(() -> link.send(trust.issuer().rekey(request)));
            case CertificateMessage.EnrollRequest request ->
                    aside(() ->
                            link.send(
                                    trust.enrollments()
                                            .enroll(link.nodeId(), link.remoteAddress(), request)));
            case CertificateMessage.MemberQuery(var node) ->
                    aside(() -> link.send(trust.status(node)));
            case CertificateMessage.ApiCertificate present ->
                    aside(() -> link.send(trust.issuer().renew(present)));
            case CertificateMessage.RenewRequest request ->
                    aside(() -> link.send(caServer.renew(link.nodeId(), request)));
            case RoleMessage.RaftJoin request ->
                    leader.roles().join(link.nodeId(), request).thenAccept(link::send);
            case RoleMessage.RaftLeave _ ->
                    aside(() -> link.send(leader.letManagerGo(link.nodeId())));
            case AttachmentMessage.FindNetwork request ->
                    aside(() -> link.send(leader.attachments().find(request)));
            case AttachmentMessage.AttachRequest request ->
                    aside(() -> link.send(leader.attachments().attach(link.nodeId(), request)));
            case AttachmentMessage.DetachRequest request ->
                    aside(() -> leader.attachments().detach(link.nodeId(), request));
            case ImageMessage.ToLeader request -> leader.images().received(link, request);
            case VolumeMessage.BackupCall call ->
                    aside(() -> link.send(leader.backups().answer(link.nodeId(), call)));
            case SessionMessage.SpotNotice notice ->
                    aside(() -> leader.spot().noticed(link.nodeId(), notice));
            case VolumeMessage.VolumeList answer ->
                    leader.volumes().received(link.nodeId(), answer);
            case TaskMessage.UsageReport report -> leader.surveys().received(link.nodeId(), report);
            case KernelMessage.Troubles troubles ->
                    leader.health().reported(link.nodeId(), troubles);
            case SessionMessage.Warnings(var warnings) ->
                    leader.health().reported(link.nodeId(), warnings);
            case SessionMessage.QueryReply reply -> leader.queries().received(link, reply);
            case SessionMessage.Hello hello -> leader.gate().greeted(link, hello);
            default -> {
                leader.gate().heard(link);
                leader.dispatcher().received(link, message);
            }
        }
    }

    /// Runs work that would block an event loop for too long: signatures, waiting for the log.
    private static void aside(Runnable work) {
        Thread.ofVirtual().name("cluster-port-", 0).start(work);
    }

    @Override
    public void onClose(Stream stream, CloseCause cause) {
        newcomers.remove(stream);
        StreamLink link = links.remove(stream);
        LeaderRole leader = leading.get();
        if (link != null && leader != null) {
            leader.gate().disconnected(link);
            leader.dispatcher().disconnected(link);
            leader.images().disconnected(link);
            leader.surveys().disconnected(link);
            leader.volumes().disconnected(link);
            leader.queries().disconnected(link);
        }
    }
}
