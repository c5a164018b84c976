package belt.control.join;

import belt.api.CertificateMessage;
import belt.api.JoinMessage;
import belt.api.Message;
import belt.api.Protocol;
import belt.api.SessionMessage;
import belt.control.ca.CaLoader;
import belt.control.dispatcher.ManagerDirectory;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Secret;
import belt.model.Cluster;
import belt.model.JoinTicket;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Role;
import belt.pki.FormerIdentity;
import belt.pki.JoinToken;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Admits nodes, and renews members' certificates (swarm-semantics §5.3). The leader signs; any manager returns the
/// root.
public final class CaServer {
    private static final Logger LOG = LoggerFactory.getLogger(CaServer.class);
    private static final Duration DEMOTION = Duration.ofSeconds(10);
    private static final String NEEDS_TOKEN =
            "A valid join token is necessary to join this cluster";

    private final Store store;
    private final Proposer proposer;
    private final ManagerDirectory managers;
    private final CertificateSigner certificateSigner;
    private final TicketServer tickets;
    private final Predicate<NodeId> votes;
    private final Function<Role, Secret> logKey;
    private final InstantSource clock;

    /// @param votes whether a node is a member of the Raft group at this moment
    /// @param logKey what a manager needs to read the log; empty if that is not encrypted
    public CaServer(
            Store store,
            Proposer proposer,
            ManagerDirectory managers,
            Predicate<NodeId> votes,
            Supplier<Secret> logKey,
            CaLoader cas) {
        this.votes = votes;
        this.clock = cas.clock();
        this.logKey = role -> role == Role.MANAGER ? logKey.get() : Secret.of("");
        this.store = store;
        this.proposer = proposer;
        this.managers = managers;
        this.certificateSigner = new CertificateSigner(cas);
        this.tickets =
                new TicketServer(
                        store, proposer, managers, certificateSigner, this.logKey, cas.clock());
    }

    /// Answers an unauthenticated peer that requests the root certificate.
    public Message root() {
        return findCluster()
                .<Message>map(cluster -> new JoinMessage.RootReply(cluster.rootCertificate()))
                .orElseGet(
                        () -> new Message.Refusal("not-ready", "this node is not a swarm manager"));
    }

    /// Answers an unauthenticated peer that requests to join; only on the leader.
    ///
    /// @param remoteAddress the remote address of the peer's stream, for the log
    public CompletableFuture<JoinAnswer> join(
            JoinMessage.JoinRequest request, String remoteAddress) {
        Cluster cluster = findCluster().orElse(null);
        if (cluster == null) {
            return done(new Message.Refusal("not-ready", "this node is not a swarm manager"));
        }
        if (request.oldest() > Protocol.VERSION || request.newest() < Protocol.OLDEST) {
            return done(
                    new Message.Refusal(
                            "version",
                            "this manager supports protocol "
                                    + Protocol.OLDEST
                                    + " to "
                                    + Protocol.VERSION
                                    + ", but the joining node supports "
                                    + request.oldest()
                                    + " to "
                                    + request.newest()));
        }
        JoinToken token = parse(request.token()).orElse(null);
        Role role = token == null ? null : role(cluster, token).orElse(null);
        if (role != null) {
            return letIn(cluster, role, request);
        }
        JoinTicket ticket =
                token == null ? null : store.read(view -> view.ticket(token.id())).orElse(null);
        if (ticket != null) {
            return tickets.redeem(cluster, ticket, request, remoteAddress);
        }
        LOG.warn("rejected join request from {}: invalid join token", remoteAddress);
        return done(new Message.Refusal("bad-token", NEEDS_TOKEN));
    }

    private CompletableFuture<JoinAnswer> letIn(
            Cluster cluster, Role role, JoinMessage.JoinRequest request) {
        Optional<Node> former = findFormer(cluster, request);
        if (former.isPresent() && !isWorker(former.get())) {
            return demote(former.get())
                    ? letIn(cluster, role, request)
                    : done(
                            new Message.Refusal(
                                    "busy", "its former membership as a manager is being removed"));
        }
        AdmissionIds.Choice choice =
                former.map(node -> new AdmissionIds.Choice(node.id(), false))
                        .orElseGet(() ->
                                store.read(view ->
                                        AdmissionIds.choose(view, request, role, clock.instant())));
        NodeId id = choice.id();
        // signed before it is stored: on this thread, one per joining node, and not on the one that
        // completes all proposals of an entry sequentially
        JoinAnswer answer =
                certificateSigner.admit(
                        cluster, role, id, request, managers.managers(), logKey.apply(role));
        if (choice.repeated() || answer instanceof JoinAnswer.NotAdmitted) {
            return CompletableFuture.completedFuture(answer);
        }
        Action entry =
                former.map(node ->
                                new Action.PutNode(
                                        JoiningNode.returning(node, role, request),
                                        node.meta().version()))
                        .orElseGet(() ->
                                new Action.PutNode(
                                        JoiningNode.accepted(
                                                id,
                                                role,
                                                request,
                                                cluster,
                                                certificateSigner.tls(cluster)),
                                        0));
        return proposer.proposeBatched(List.of(entry))
                .thenApply(result ->
                        switch (result) {
                            case TxResult.Committed _ -> {
                                LOG.info(
                                        "node {} ({}, {}) joined as {}",
                                        id,
                                        request.hostname(),
                                        request.address(),
                                        role);
                                yield answer;
                            }
                            case TxResult.Conflict(var what) ->
                                    new JoinAnswer.NotAdmitted(new Message.Refusal("busy", what));
                        });
    }

    /// The record of a node that left and returns: it keeps its id and labels. A node that is still a member is
    /// another machine with a copy of its files, which joins as a new node.
    private Optional<Node> findFormer(Cluster cluster, JoinMessage.JoinRequest request) {
        if (request.former().isEmpty()) {
            return Optional.empty();
        }
        return FormerIdentity.proven(
                        request.request(),
                        request.former(),
                        certificateSigner.trustedRoots(cluster))
                .filter(member -> member.clusterId().equals(cluster.id().value()))
                .flatMap(member -> store.read(view -> view.node(new NodeId(member.nodeId()))))
                .filter(node -> node.status().state() != NodeState.READY);
    }

    private static boolean isWorker(Node node) {
        return node.role() == Role.WORKER && node.manager() == null;
    }

    /// A manager that left by force is still in the Raft group, and has lost its log. It has to be out before it returns.
    ///
    /// @return whether it is
    private boolean demote(Node former) {
        LOG.info("demoting node {}: it has left, and joins again", former.id());
        proposer.propose(
                List.of(
                        new Action.SetNodeSpec(
                                former.id(),
                                former.spec().withRole(Role.WORKER),
                                former.meta().version())));
        try {
            return Deadline.in(DEMOTION)
                    .await(
                            Duration.ofMillis(50),
                            () ->
                                    store.read(view -> view.node(former.id()))
                                            .map(CaServer::isWorker)
                                            .orElse(true));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Signs a member's new key, with its desired role.
    public Message renew(NodeId id, CertificateMessage.RenewRequest request) {
        Cluster cluster = findCluster().orElse(null);
        Node node = store.read(view -> view.node(id)).orElse(null);
        if (cluster == null || node == null) {
            return new SessionMessage.Removed(
                    "Permission denied: node " + id + " was removed from swarm");
        }
        // A member of the Raft group keeps its manager certificate until it has left the group,
        // which needs its vote. One that was promoted a moment ago may not be recorded yet.
        boolean member = node.manager() != null || votes.test(id);
        Role role = member ? Role.MANAGER : node.spec().role();
        try {
            var issued =
                    certificateSigner.sign(
                            cluster, role, id, request.request(), node.status().address());
            return new CertificateMessage.RenewReply(
                    issued.pem(),
                    certificateSigner.trustedRoots(cluster),
                    role,
                    logKey.apply(role));
        } catch (BeltException e) {
            return new Message.Refusal(Message.Refusal.NOT_SIGNED, String.valueOf(e.getMessage()));
        }
    }

    private static Optional<Role> role(Cluster cluster, JoinToken token) {
        if (JoinToken.parse(cluster.managerToken()).matches(token)) {
            return Optional.of(Role.MANAGER);
        }
        return JoinToken.parse(cluster.workerToken()).matches(token)
                ? Optional.of(Role.WORKER)
                : Optional.empty();
    }

    private static Optional<JoinToken> parse(Secret presented) {
        try {
            return Optional.of(JoinToken.parse(presented));
        } catch (BeltException.InvalidInput e) {
            return Optional.empty();
        }
    }

    private Optional<Cluster> findCluster() {
        return store.read(view -> Optional.ofNullable(view.cluster()));
    }

    private static CompletableFuture<JoinAnswer> done(Message message) {
        return CompletableFuture.completedFuture(new JoinAnswer.NotAdmitted(message));
    }
}
