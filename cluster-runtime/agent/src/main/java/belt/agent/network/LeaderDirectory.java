package belt.agent.network;

import belt.api.Message;
import belt.api.NetworkMessage;
import belt.overlay.lookup.Directory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/// Asks the leader for endpoints, over the node's session.
public final class LeaderDirectory implements Directory {
    /// Leaves time to ask the node's name servers before a resolver gives up.
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /// Further names are not asked for: a task that floods its name server must not flood the leader.
    private static final int MAX_WAITING = 32;

    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, CompletableFuture<List<String>>> waiting = new ConcurrentHashMap<>();
    private volatile Predicate<Message> sender = _ -> false;

    /// @param session sends a message to the leader; false if no session is open
    public void use(Predicate<Message> session) {
        sender = session;
    }

    @Override
    public void want(String network, List<String> addresses) {
        boolean _ = sender.test(new NetworkMessage.FindAddresses(network, addresses));
    }

    @Override
    public List<String> resolve(String network, String name) {
        long number = numbers.incrementAndGet();
        var answer = new CompletableFuture<List<String>>();
        waiting.put(number, answer);
        try {
            return waiting.size() <= MAX_WAITING
                            && sender.test(new NetworkMessage.FindName(number, network, name))
                    ? answer.completeOnTimeout(List.of(), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                            .join()
                    : List.of();
        } finally {
            waiting.remove(number);
        }
    }

    public void received(NetworkMessage.FoundName reply) {
        CompletableFuture<List<String>> answer = waiting.get(reply.number());
        if (answer != null) {
            answer.complete(reply.addresses());
        }
    }
}
