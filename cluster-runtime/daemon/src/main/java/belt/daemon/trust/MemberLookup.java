package belt.daemon.trust;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.core.Deadline;
import belt.model.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Asks the leader whether peers are still in the cluster, because workers have no list of nodes. Thread-safe.
public final class MemberLookup {
    /// How long an answer is awaited and reused.
    private static final Duration LIFETIME = Duration.ofSeconds(5);

    private record Query(CompletableFuture<Boolean> answer, Deadline expiry) {}

    private final Predicate<Message> leader;
    private final Map<NodeId, Query> queries = new ConcurrentHashMap<>();

    /// @param leader sends a message; false if there is no session
    public MemberLookup(Predicate<Message> leader) {
        this.leader = leader;
    }

    public void received(CertificateMessage.MemberStatus status) {
        Query query = queries.get(status.node());
        if (query != null) {
            query.answer().complete(status.member());
        }
    }

    /// Blocks. False if no leader answers.
    public boolean isMember(NodeId node) {
        queries.values().removeIf(query -> query.expiry().passed());
        var created = new Query(new CompletableFuture<>(), Deadline.in(LIFETIME));
        Query existing = queries.putIfAbsent(node, created);
        if (existing != null) {
            return existing.answer().join();
        }
        if (!leader.test(new CertificateMessage.MemberQuery(node))) {
            queries.remove(node, created);
            created.answer().complete(false);
        }
        return created.answer()
                .completeOnTimeout(false, LIFETIME.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
