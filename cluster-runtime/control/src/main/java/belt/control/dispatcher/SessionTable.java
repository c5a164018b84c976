package belt.control.dispatcher;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.api.Protocol;
import belt.api.SessionMessage;
import belt.core.RandomId;
import belt.model.Cluster;
import belt.model.ClusterRestore;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.state.AccessPolicy;
import belt.store.Store;
import belt.store.View;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Opens and ends sessions, at most one per node. It belongs to the dispatcher's thread, except for {@link #isSession} and
/// {@link #isConnected}.
final class SessionTable {
    record Opened(Node node, Session session) {}

    private final Store store;
    private final ManagerDirectory managers;
    private final Consumer<Session> ended;
    private final Map<NodeId, Session> sessions = new HashMap<>();
    private final Set<NodeLink> welcomed = ConcurrentHashMap.newKeySet();

    /// @param ended receives each session that is closed or replaced
    SessionTable(Store store, ManagerDirectory managers, Consumer<Session> ended) {
        this.store = store;
        this.managers = managers;
        this.ended = ended;
    }

    @Nullable Session get(NodeId node) {
        return sessions.get(node);
    }

    Map<NodeId, Session> byNode() {
        return Collections.unmodifiableMap(sessions);
    }

    Collection<Session> all() {
        return byNode().values();
    }

    boolean isSession(NodeLink link) {
        return welcomed.contains(link);
    }

    boolean isConnected(NodeId node) {
        return welcomed.stream().anyMatch(link -> link.nodeId().equals(node));
    }

    void broadcast(Message message) {
        sessions.values().forEach(session -> session.link.send(message));
    }

    /// Makes the nodes reconnect, so that they get a new welcome.
    void closeLinks() {
        List.copyOf(sessions.values()).forEach(session -> session.link.close());
    }

    /// Answers a greeting. The new session replaces the node's previous one.
    ///
    /// @return empty if the node was refused
    Optional<Opened> open(NodeLink link, SessionMessage.Hello hello, Duration heartbeat) {
        Node node = store.read(view -> view.node(link.nodeId())).orElse(null);
        if (node == null) {
            dismiss(link);
            return Optional.empty();
        }
        if (hello.oldest() > Protocol.VERSION || hello.newest() < Protocol.OLDEST) {
            link.send(
                    new Message.Refusal(
                            "version",
                            "this manager supports protocol %s to %s, but the node supports %s to %s"
                                    .formatted(
                                            Protocol.OLDEST,
                                            Protocol.VERSION,
                                            hello.oldest(),
                                            hello.newest())));
            link.close();
            return Optional.empty();
        }
        var session = new Session(link);
        session.encrypts = hello.description().knowsEncryption();
        session.pendingUpdate.knowsSites = hello.description().knowsSites();
        Session old = sessions.put(node.id(), session);
        if (old != null) {
            end(old);
            if (!old.owns(link)) {
                old.link.close();
            }
        }
        welcome(node, link, hello, heartbeat);
        return Optional.of(new Opened(node, session));
    }

    private void welcome(Node node, NodeLink link, SessionMessage.Hello hello, Duration heartbeat) {
        welcomed.add(link);
        link.send(
                new SessionMessage.Welcome(
                        Math.min(hello.newest(), Protocol.VERSION),
                        RandomId.next(),
                        heartbeat,
                        node.spec().role(),
                        managers.managers(),
                        true,
                        store.read(View::restore).filter(ClusterRestore::trial).isPresent()));
        store.read(view -> view.find(AccessPolicy.KIND, AccessPolicy.NAME))
                .ifPresent(policy -> link.send(new CertificateMessage.Access(policy)));
        link.send(new CertificateMessage.RevokedOperators(revokedOperators()));
    }

    private List<String> revokedOperators() {
        return store.read(view -> Optional.ofNullable(view.cluster()))
                .map(Cluster::revokedOperators)
                .orElse(List.of());
    }

    /// @return whether the closed stream carried a session
    boolean closed(NodeLink link) {
        Session session = sessions.get(link.nodeId());
        if (session == null || !session.owns(link)) {
            return false;
        }
        sessions.remove(link.nodeId());
        end(session);
        return true;
    }

    /// Ends the session of a node that was removed from the cluster.
    void removed(NodeId node) {
        Session session = sessions.remove(node);
        if (session != null) {
            end(session);
            dismiss(session.link);
        }
    }

    /// From now on no stream counts as a session, so heartbeats go unanswered.
    void stopServing() {
        welcomed.clear();
    }

    private void end(Session session) {
        welcomed.remove(session.link);
        ended.accept(session);
    }

    private static void dismiss(NodeLink link) {
        link.send(new SessionMessage.Removed(NodeLiveness.removedText(link.nodeId())));
        link.close();
    }
}
