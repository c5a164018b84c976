package belt.daemon.membership;

import belt.api.SessionMessage;
import belt.http.relay.Engine;
import belt.model.RelayedQuery;
import belt.spec.ApiError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Answers the leader's queries from this node's own API socket.
record QueryResponder(Path socket, Consumer<SessionMessage> leader) {
    /// Limits the leader's memory use, and how long a reply delays heartbeats.
    private static final int MAX_BYTES = 512 << 10;

    void answer(SessionMessage.Query query) {
        Thread.ofVirtual().name("query").start(() -> leader.accept(reply(query)));
    }

    private SessionMessage.QueryReply reply(SessionMessage.Query query) {
        if (!RelayedQuery.isAllowed(query.target())) {
            return new SessionMessage.QueryReply(
                    query.number(), 400, "this request cannot be relayed");
        }
        try {
            Engine.Answer answer = Engine.at(socket).get(query.target());
            return answer.body().remaining() > MAX_BYTES
                    ? new SessionMessage.QueryReply(
                            query.number(), 503, "the response is too large to be relayed")
                    : new SessionMessage.QueryReply(
                            query.number(),
                            answer.status(),
                            new String(answer.bytes(), StandardCharsets.UTF_8));
        } catch (IOException | ApiError _) {
            return new SessionMessage.QueryReply(
                    query.number(), 503, "the API is not responding on " + socket);
        }
    }
}
