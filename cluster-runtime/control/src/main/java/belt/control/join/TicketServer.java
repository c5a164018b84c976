package belt.control.join;

import belt.api.JoinMessage;
import belt.api.Message;
import belt.control.dispatcher.ManagerDirectory;
import belt.core.BeltException;
import belt.core.RandomId;
import belt.core.Secret;
import belt.model.Cluster;
import belt.model.JoinTicket;
import belt.model.Membership;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.NodeVolumes;
import belt.model.Role;
import belt.pki.CertificateRequest;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Admits machines with a join ticket. A worker gets its certificate at once; a manager becomes a pending node and gets
/// it once an operator has accepted it. A machine that repeats its request with the same key, after a lost reply or a
/// restart, stays the same node.
final class TicketServer {
    private static final Logger LOG = LoggerFactory.getLogger(TicketServer.class);

    /// How often a waiting machine repeats its request: often enough that an operator's approval takes effect promptly,
    /// and cheap enough for a hundred machines that wait all night.
    private static final Duration ASK_AGAIN = Duration.ofSeconds(3);

    private final Store store;
    private final Proposer proposer;
    private final ManagerDirectory managers;
    private final CertificateSigner certificateSigner;
    private final Function<Role, Secret> logKey;
    private final InstantSource clock;

    TicketServer(
            Store store,
            Proposer proposer,
            ManagerDirectory managers,
            CertificateSigner certificateSigner,
            Function<Role, Secret> logKey,
            InstantSource clock) {
        this.logKey = logKey;
        this.store = store;
        this.proposer = proposer;
        this.managers = managers;
        this.certificateSigner = certificateSigner;
        this.clock = clock;
    }

    /// @param from the source address of the joining node's connection
    CompletableFuture<JoinAnswer> redeem(
            Cluster cluster, JoinTicket ticket, JoinMessage.JoinRequest request, String from) {
        String key;
        try {
            key = CertificateRequest.keyDigest(request.request());
        } catch (BeltException.InvalidInput e) {
            return done(refused(request, from, String.valueOf(e.getMessage())));
        }
        Optional<JoinTicket.Use> before = ticket.useOf(request.hostname());
        if (before.isPresent()) {
            return done(
                    before.get().key().equals(key)
                            ? again(cluster, before.get(), request, from)
                            : refused(
                                    request,
                                    from,
                                    "the join ticket was already used for "
                                            + request.hostname()
                                            + ", from "
                                            + before.get().from()));
        }
        if (clock.instant().isAfter(ticket.expires())) {
            return done(refused(request, from, "the join ticket has expired"));
        }
        if (!ticket.names().contains(request.hostname())) {
            return done(
                    refused(
                            request,
                            from,
                            "the join ticket is not valid for " + request.hostname()));
        }
        return first(cluster, ticket, request, key, from);
    }

    private CompletableFuture<JoinAnswer> first(
            Cluster cluster,
            JoinTicket ticket,
            JoinMessage.JoinRequest request,
            String key,
            String from) {
        var id = new NodeId(RandomId.next());
        Node requested =
                ticket.role() == Role.MANAGER
                        ? JoiningNode.pending(id, request, cluster)
                        : JoiningNode.accepted(
                                id, Role.WORKER, request, cluster, certificateSigner.tls(cluster));
        NodeSpec spec = ticket.specs().getOrDefault(request.hostname(), requested.spec());
        Node node = requested.withSpec(spec.withRole(Role.WORKER));
        JoinAnswer answer = answer(cluster, node, request);
        if (answer.message() instanceof Message.Refusal) {
            return done(answer);
        }
        var use = new JoinTicket.Use(request.hostname(), id, key, from);
        var actions =
                new ArrayList<Action>(
                        List.of(
                                new Action.UseTicket(ticket.id(), use),
                                new Action.PutNode(node, 0)));
        // Tickets are for new machines. This report lets the autoscaler replace one that fails
        // before it can send its own.
        if (node.membership() == Membership.ACCEPTED) {
            actions.add(
                    new Action.PutResource(
                            NodeVolumes.KIND.encode(id.value(), NodeVolumes.NONE),
                            Action.ANY_VERSION));
        }
        return proposer.proposeBatched(actions)
                .thenApply(result ->
                        switch (result) {
                            case TxResult.Committed _ -> {
                                LOG.info(
                                        "node {} ({}, {}) requested to join with a ticket from {}: {}",
                                        id,
                                        request.hostname(),
                                        request.address(),
                                        from,
                                        node.membership());
                                yield answer;
                            }
                            case TxResult.Conflict(var what) -> refused(request, from, what);
                        });
    }

    private JoinAnswer again(
            Cluster cluster, JoinTicket.Use use, JoinMessage.JoinRequest request, String from) {
        return store.read(view -> view.node(use.node()))
                .map(node -> answer(cluster, node, request))
                .orElseGet(() ->
                        refused(
                                request,
                                from,
                                "node " + use.node() + " was removed from the cluster"));
    }

    private JoinAnswer answer(Cluster cluster, Node node, JoinMessage.JoinRequest request) {
        if (node.membership() == Membership.PENDING) {
            return new JoinAnswer.NotAdmitted(new JoinMessage.JoinWaiting(node.id(), ASK_AGAIN));
        }
        Role role = node.spec().role();
        return certificateSigner.admit(
                cluster, role, node.id(), request, managers.managers(), logKey.apply(role));
    }

    private static JoinAnswer refused(JoinMessage.JoinRequest request, String from, String why) {
        LOG.warn("rejected {} at {}: {}", request.hostname(), from, why);
        return new JoinAnswer.NotAdmitted(new Message.Refusal("bad-ticket", why));
    }

    private static CompletableFuture<JoinAnswer> done(JoinAnswer answer) {
        return CompletableFuture.completedFuture(answer);
    }
}
