package belt.agent.image;

import belt.api.ImageMessage;
import belt.api.Message;
import belt.core.BeltException;
import belt.core.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/// Requests about images on the node's session, with their replies. Thread-safe.
final class LeaderQuestions {
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(200);

    /// Longer than an election, and than the next leader's wait for reports.
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(40);

    private final Predicate<Message> send;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, CompletableFuture<ImageMessage.Reply>> open = new ConcurrentHashMap<>();

    /// @param send false if there is no session
    LeaderQuestions(Predicate<Message> send) {
        this.send = send;
    }

    /// Asks once.
    ///
    /// @return empty without an answer
    <T> Optional<T> find(LongFunction<Message> request, Class<T> type) throws InterruptedException {
        long number = numbers.incrementAndGet();
        var reply = new CompletableFuture<ImageMessage.Reply>();
        open.put(number, reply);
        try {
            return send.test(request.apply(number))
                    ? Optional.of(reply.get(ANSWER.toSeconds(), TimeUnit.SECONDS))
                            .filter(type::isInstance)
                            .map(type::cast)
                    : Optional.empty();
        } catch (ExecutionException | TimeoutException _) {
            return Optional.empty();
        } finally {
            open.remove(number);
        }
    }

    /// Asks until there is an answer that is good enough.
    ///
    /// @throws BeltException.Unreachable if there is none for long
    <T> T require(LongFunction<Message> request, Class<T> type, Predicate<T> good)
            throws InterruptedException {
        Deadline deadline = Deadline.in(LEADER_TIMEOUT);
        do {
            Optional<T> answer = find(request, type).filter(good);
            if (answer.isPresent()) {
                return answer.get();
            }
        } while (deadline.pause(PAUSE));
        throw new BeltException.Unreachable(
                NodeImageProblem.UNAVAILABLE, "cannot locate images: the cluster has no leader");
    }

    void received(ImageMessage.Reply reply) {
        CompletableFuture<ImageMessage.Reply> waiting = open.get(reply.number());
        if (waiting != null) {
            waiting.complete(reply);
        }
    }
}
