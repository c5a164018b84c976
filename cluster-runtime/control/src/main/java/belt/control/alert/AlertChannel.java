package belt.control.alert;

import belt.core.Backoff;
import belt.model.health.AlertDelivery;
import belt.model.health.AlertReceiver;
import belt.model.health.ClusterProblem;
import belt.model.health.ProblemKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides what one receiver is sent, and when. At most one request is in flight. Not thread-safe.
final class AlertChannel {
    private static final Logger LOG = LoggerFactory.getLogger(AlertChannel.class);

    /// Changes within this time share one message.
    private static final Duration GROUP_WAIT = Duration.ofSeconds(10);

    /// Also the wait before a leader's first heartbeat, so leaders that keep crashing send none.
    private static final Duration HEARTBEAT = Duration.ofMinutes(1);

    private static final int MAX_UNRESOLVED = 2_000;

    private record Attempt(Alert alert, CompletableFuture<String> error) {}

    private final String name;
    private final Function<Alert, CompletableFuture<String>> sender;
    private final Backoff backoff = new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(1));

    /// The problems whose end must be sent, including those that the receiver missed while it was failing.
    private final Map<ClusterProblem.Key, ClusterProblem> unresolved = new LinkedHashMap<>();

    private AlertDelivery delivered;
    private @Nullable Attempt attempt;
    private @Nullable Instant due;
    private String error = "";

    AlertChannel(
            String name,
            AlertDelivery delivered,
            Function<Alert, CompletableFuture<String>> sender) {
        this.name = name;
        this.delivered = delivered;
        this.sender = sender;
        delivered.problems().forEach(problem -> unresolved.put(problem.key(), problem));
    }

    void update(List<ClusterProblem> problems, Instant now) {
        if (attempt != null) {
            if (!attempt.error().isDone()) {
                return;
            }
            finish(attempt, now);
        }
        boolean heartbeat = delivered.receiver().format() == AlertReceiver.Format.HEARTBEAT;
        Alert alert = compare(heartbeat ? List.of() : problems, now);
        if (!heartbeat && !alert.hasChanges()) {
            due = null;
            error = "";
        } else if (due == null || due.isAfter(now.plus(HEARTBEAT))) { // or the clock was set back
            due = now.plus(heartbeat ? HEARTBEAT : GROUP_WAIT);
        } else if (!now.isBefore(due)) {
            attempt = new Attempt(alert, sender.apply(alert));
            due = heartbeat ? now.plus(HEARTBEAT) : null;
        }
    }

    private Alert compare(List<ClusterProblem> problems, Instant now) {
        var ownFailure = new ClusterProblem.Key(ProblemKind.WEBHOOK_FAILING, name);
        List<ClusterProblem> open =
                problems.stream().filter(each -> !each.key().equals(ownFailure)).toList();
        if (unresolved.size() < MAX_UNRESOLVED) {
            open.forEach(problem -> unresolved.put(problem.key(), problem));
        }
        return new Alert(
                now, without(open, delivered.problems()), without(unresolved.values(), open), open);
    }

    private static List<ClusterProblem> without(
            Collection<ClusterProblem> all, List<ClusterProblem> others) {
        Set<ClusterProblem.Key> keys =
                others.stream().map(ClusterProblem::key).collect(Collectors.toSet());
        return all.stream().filter(each -> !keys.contains(each.key())).toList();
    }

    private void finish(Attempt done, Instant now) {
        String result = done.error().join();
        if (result.isEmpty()) {
            delivered = new AlertDelivery(delivered.receiver(), done.alert().open());
            unresolved.clear();
            delivered.problems().forEach(problem -> unresolved.put(problem.key(), problem));
            backoff.reset();
        } else {
            if (!result.equals(error)) {
                LOG.warn("request to webhook {} failed, retrying: {}", name, result);
            }
            due = now.plus(backoff.next());
        }
        error = result;
        attempt = null;
    }

    AlertDelivery delivered() {
        return delivered;
    }

    /// Why the request that is being retried failed; empty if there is none.
    String error() {
        return error;
    }
}
