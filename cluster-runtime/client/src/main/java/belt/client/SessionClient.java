package belt.client;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.json.JsonObject;
import belt.model.RelayedQuery;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Reaches nodes through their sessions with the leader. Requires the admin role.
public final class SessionClient {
    public record Question<T>(String nodeId, NodeQuery<T> query) {}

    /// @param within the node responded at most this long after the call began
    public record Answer<T>(Outcome<T> outcome, Duration within) {}

    private final ApiRequests api;

    SessionClient(ApiRequests api) {
        this.api = api;
    }

    /// The IDs of the nodes without a session. Empty if the operator's role may not ask.
    public Set<String> missing() {
        try {
            return Set.copyOf(api.getObject("/belt/v1/sessions/missing").texts("Nodes"));
        } catch (BeltException.MissingCredentials _) {
            return Set.of();
        }
    }

    /// How many nodes of a large cluster are still connecting to the managers. Zero if the operator's role may not ask.
    public long connecting() {
        try {
            return api.getObject("/belt/v1/sessions/missing").number("Connecting");
        } catch (BeltException.MissingCredentials _) {
            return 0;
        }
    }

    /// Asks any number of questions in consecutive batches, and returns the answers under the keys of their questions.
    public <K, T> Map<K, Answer<T>> ask(Map<K, Question<T>> questions, Duration timeout) {
        var all = new ArrayList<>(questions.entrySet());
        var answers = new HashMap<K, Answer<T>>();
        for (int from = 0; from < all.size(); from += RelayedQuery.MAX_BATCH) {
            var batch = all.subList(from, Math.min(all.size(), from + RelayedQuery.MAX_BATCH));
            ask(batch.stream().map(Map.Entry::getValue).toList(), timeout)
                    .forEach((index, answer) -> answers.put(batch.get(index).getKey(), answer));
        }
        return answers;
    }

    /// Asks up to {@link RelayedQuery#MAX_BATCH} questions at the same time, in one request.
    ///
    /// @return the answers by the index of their question; none if the operator's role may not ask
    public <T> Map<Integer, Answer<T>> ask(List<Question<T>> questions, Duration timeout) {
        if (questions.isEmpty()) {
            return Map.of();
        }
        long startNanos = System.nanoTime();
        String lines =
                questions.stream()
                        .map(each -> each.nodeId() + " " + each.query().target())
                        .collect(Collectors.joining("\n"));
        List<JsonObject> replies;
        try {
            replies = api.list(api.queryNodes(lines, timeout));
        } catch (BeltException.MissingCredentials _) {
            return Map.of();
        }
        long slowestNanos =
                replies.stream().mapToLong(each -> each.number("Elapsed")).max().orElse(0);
        long transitNanos = Math.max(0, System.nanoTime() - startNanos - slowestNanos);
        var answers = new HashMap<Integer, Answer<T>>();
        for (JsonObject reply : replies) {
            int index = (int) reply.number("Index");
            answers.put(
                    index,
                    new Answer<>(
                            decode(questions.get(index), reply),
                            Duration.ofNanos(transitNanos + reply.number("Elapsed"))));
        }
        return answers;
    }

    private <T> Outcome<T> decode(Question<T> question, JsonObject reply) {
        String node = question.nodeId();
        int status = (int) reply.number("Status");
        if (status == RelayedQuery.NO_RESPONSE) {
            return new Outcome.Failed<>(
                    node,
                    new BeltException.Unreachable(ClientProblem.UNREACHABLE, reply.text("Body")));
        }
        byte[] body = reply.text("Body").getBytes(StandardCharsets.UTF_8);
        try {
            return status < 300
                    ? new Outcome.Done<>(node, question.query().decode(api, body))
                    : new Outcome.Failed<>(node, ApiFailure.of(status, body, "node " + node));
        } catch (BeltException e) {
            return new Outcome.Failed<>(node, e);
        }
    }
}
