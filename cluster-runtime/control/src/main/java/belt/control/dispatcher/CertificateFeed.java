package belt.control.dispatcher;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.control.ca.ClusterTls;
import belt.core.BeltException;
import belt.model.Cluster;
import belt.model.Node;
import belt.model.NodeId;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the nodes follow the cluster's CA (swarm-semantics §5.5): while it is being replaced, they are told to request
/// a certificate of the new one, and afterwards to drop the old root. A node has followed once it has reported so in a
/// new session. Used only by the dispatcher's thread.
final class CertificateFeed {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateFeed.class);

    /// Each node costs the leader a signature, a handshake and a log entry, and the others must not wait for that.
    static final int BATCH = 50;

    static final Duration PAUSE = Duration.ofMillis(400);

    /// The maximum number of nodes that were told and have not followed yet, so that a slow cluster sets the pace.
    static final int MAX_PENDING = 2 * BATCH;

    /// A node that has not followed by then is told again.
    static final Duration REPEAT = Duration.ofSeconds(15);

    private final Store store;
    private final SequencedMap<NodeId, Long> dueNanos = new LinkedHashMap<>();
    private @Nullable Cluster cluster;
    private @Nullable ClusterTls tls;
    private long nextBatchNanos;

    CertificateFeed(Store store) {
        this.store = store;
    }

    /// Starts over with the stored state.
    void open(long nowNanos) {
        nextBatchNanos = nowNanos;
        store.read(view -> {
            open(view, nowNanos);
            return true;
        });
    }

    private void open(View view, long nowNanos) {
        dueNanos.clear();
        cluster = view.cluster();
        tls = cluster == null ? null : wanted(cluster);
        view.nodes().forEach(node -> check(node, nowNanos));
    }

    private static @Nullable ClusterTls wanted(Cluster cluster) {
        try {
            return ClusterTls.of(cluster);
        } catch (BeltException e) {
            LOG.warn("the cluster's CA cannot be read, nodes keep theirs: {}", e.getMessage());
            return null;
        }
    }

    void observe(List<Change> changes, long nowNanos) {
        for (Change change : changes) {
            switch (change) {
                case Change.OfEverything _ -> open(nowNanos);
                case Change.OfCluster(var before, var after) -> {
                    if (before == null
                            || !before.rootCertificate().equals(after.rootCertificate())
                            || !before.issuingRoot().equals(after.issuingRoot())) {
                        open(nowNanos);
                    }
                }
                case Change.OfNode(var before, var after) -> {
                    if (after != null) {
                        check(after, nowNanos);
                    } else if (before != null) {
                        dueNanos.remove(before.id());
                    }
                }
                case Change.OfTask _,
                        Change.OfService _,
                        Change.OfFile _,
                        Change.OfNetwork _,
                        Change.OfAttached _,
                        Change.OfClaim _,
                        Change.OfResource _ -> {}
            }
        }
    }

    private void check(Node node, long nowNanos) {
        ClusterTls wanted = tls;
        if (wanted == null || wanted.isFollowedBy(node)) {
            dueNanos.remove(node.id());
        } else {
            dueNanos.putIfAbsent(node.id(), nowNanos);
        }
    }

    /// Tells the next nodes.
    ///
    /// @param sessions of the connected nodes
    void publish(Map<NodeId, Session> sessions, long nowNanos) {
        if (dueNanos.isEmpty() || nowNanos - nextBatchNanos < 0) {
            return;
        }
        long pending = dueNanos.values().stream().filter(due -> nowNanos - due < 0).count();
        long room = Math.clamp(MAX_PENDING - pending, 0, BATCH);
        List<Session> next =
                dueNanos.entrySet().stream()
                        .filter(each -> nowNanos - each.getValue() >= 0)
                        .map(each -> sessions.get(each.getKey()))
                        .filter(Objects::nonNull)
                        .limit(room)
                        .toList();
        for (Session session : next) {
            NodeId id = session.link.nodeId();
            message(id).ifPresent(session.link::send);
            // Nodes that never follow must not keep the others waiting.
            dueNanos.putLast(id, nowNanos + REPEAT.toNanos());
        }
        if (next.size() == room) {
            nextBatchNanos = nowNanos + PAUSE.toNanos();
        }
    }

    private Optional<Message> message(NodeId id) {
        Cluster present = cluster;
        ClusterTls wanted = tls;
        if (present == null || wanted == null) {
            return Optional.empty();
        }
        return store.read(view -> view.node(id))
                .map(node ->
                        present.rotation() == null && wanted.hasIssued(node)
                                ? new CertificateMessage.TrustRoot(present.rootCertificate())
                                : new CertificateMessage.RenewCertificate());
    }
}
