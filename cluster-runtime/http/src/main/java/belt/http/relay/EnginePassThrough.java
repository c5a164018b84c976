package belt.http.relay;

import belt.http.server.ApiHandler;
import belt.http.server.ApiVersion;
import belt.http.server.Exchange;
import belt.http.server.FollowerBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

/// Forwards a request to the local engine, in the newest API version that both sides support.
public final class EnginePassThrough implements ApiHandler {
    private final Engine engine;
    private final FollowerBudget followers;
    private final OlderEngine olderEngine = new OlderEngine();

    public EnginePassThrough(Engine engine) {
        this(engine, new FollowerBudget());
    }

    public EnginePassThrough(Engine engine, FollowerBudget followers) {
        this.engine = engine;
        this.followers = followers;
    }

    @Override
    public void answer(Exchange exchange) throws IOException, InterruptedException {
        answer(exchange, HijackRelay.Ending.EMPTY);
    }

    void answer(Exchange exchange, HijackRelay.Ending ending)
            throws IOException, InterruptedException {
        if (StreamedBodies.hasDocument(exchange)) {
            exchange.body(OlderEngine.BODY_LIMIT_BYTES);
        }
        Engine.Range versions = engine.versions();
        ApiVersion known = versions.newest();
        OlderEngine.Request request =
                known.compareTo(exchange.version()) < 0
                        ? olderEngine.translate(exchange, known)
                        : OlderEngine.Request.asSent(
                                NewerEngineQuery.translate(exchange, versions.oldest()));
        String query = request.rawQuery().isEmpty() ? "" : "?" + request.rawQuery();
        String target = "/v" + versions.nearest(exchange.version()) + exchange.path() + query;
        if (request.body() != null && !request.networks().isEmpty()) {
            exchange.mayBeSilent();
            Engine.Answer answer = request.networks().create(engine, known, target, request.body());
            exchange.send(answer.status(), "application/json", BufferUtil.toArray(answer.body()));
            return;
        }
        byte[] read = exchange.bodyRead();
        ByteBuffer body =
                request.body() == null && read != null ? ByteBuffer.wrap(read) : request.body();
        Relay relay = new Relay(exchange, new FromEngine(engine), target, body);
        StreamType.of(exchange, engine, known).ifPresent(relay::called);
        if (!ContainerLogClient.matches(exchange)) {
            relay.confirmingEnd(ending).run();
            return;
        }
        var client = new ContainerLogClient(exchange);
        try (FollowerBudget.Seat seat = followers.admit(client)) {
            relay.writingTo(part -> seat.measure(() -> client.write(part))).run();
        }
    }

    private record FromEngine(Engine engine) implements Relay.Dialer {
        @Override
        public Upstream dial() {
            return engine.connect();
        }

        @Override
        public @Nullable Upstream idle() {
            return engine.idleConnection();
        }

        @Override
        public void giveBack(Upstream upstream) {
            engine.giveBack(upstream);
        }
    }
}
