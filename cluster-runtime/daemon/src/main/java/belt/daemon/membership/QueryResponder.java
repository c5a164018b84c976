package belt.daemon.membership;

import belt.api.SessionMessage;
import belt.core.BeltException;
import belt.http.relay.Engine;
import belt.http.swarm.adoption.AdoptionApi;
import belt.model.RelayedQuery;
import belt.model.deploy.AdoptionOrder;
import belt.spec.ApiError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Answers the leader's queries from this node's own API socket, and carries out its orders.
record QueryResponder(Path socket, Consumer<SessionMessage> leader) {
    /// Limits the leader's memory use, and how long a reply delays heartbeats.
    private static final int MAX_BYTES = 512 << 10;

    void answer(SessionMessage.Query query) {
        Thread.ofVirtual().name("query").start(() -> leader.accept(reply(query)));
    }

    void carryOut(SessionMessage.Adopt order, Optional<AdoptionApi.Adoptions> node) {
        Thread.ofVirtual().name("adoption").start(() -> leader.accept(reply(order, node)));
    }

    private static SessionMessage.QueryReply reply(
            SessionMessage.Adopt order, Optional<AdoptionApi.Adoptions> adoptions) {
        if (adoptions.isEmpty() || !AdoptionApi.isProject(order.project())) {
            return new SessionMessage.QueryReply(
                    order.number(), 400, "this node cannot have project " + order.project());
        }
        AdoptionApi.Adoptions node = adoptions.get();
        try {
            switch (order.order()) {
                case AdoptionOrder.Prepare(var request) -> node.prepare(order.project(), request);
                case AdoptionOrder.RecordFiles(var spec) -> node.recordFiles(spec);
                case AdoptionOrder.Stop _ -> node.stop(order.project());
                case AdoptionOrder.Finish _ -> node.finish(order.project());
                case AdoptionOrder.Undo _ -> node.undo(order.project());
            }
            return new SessionMessage.QueryReply(order.number(), 200, "");
        } catch (RuntimeException | InterruptedException e) {
            return new SessionMessage.QueryReply(
                    order.number(),
                    500,
                    e instanceof BeltException ? String.valueOf(e.getMessage()) : e.toString());
        }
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
