package belt.provider.exec;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.provider.ProviderContext;
import belt.provider.ProviderProblem;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The process behind an opened provider: started by the first request, and restarted by the next one after it died.
/// The number of concurrent requests is limited to the provider's declared maximum.
final class Session implements AutoCloseable {
    private static final Duration DEFAULT_RETRY = Duration.ofSeconds(5);

    private final ExecType type;
    private final ProviderContext context;
    private final Map<String, String> options;
    private final Semaphore permits;
    private @Nullable RpcClient rpcClient;
    private boolean closed;

    Session(ExecType type, ProviderContext context, Map<String, String> options) {
        this.type = type;
        this.context = context;
        this.options = options;
        this.permits = new Semaphore(type.handshake().concurrent());
    }

    /// Sends a request, and parses the result. Retries later if the provider's cloud asks for it.
    ///
    /// @param read may throw {@link ProtocolException}
    <T> T ask(Request request, Function<JsonObject, T> read) throws InterruptedException {
        Duration waited = Duration.ZERO;
        while (true) {
            Answer answer = once(request);
            try {
                switch (answer) {
                    case Answer.Result(var fields) -> {
                        return read.apply(fields);
                    }
                    case Answer.Declined(var error) -> {
                        BeltException problem = Failures.of(type.name(), error);
                        Duration pause = pause(problem, error);
                        waited = waited.plus(pause);
                        if (pause.isZero() || waited.compareTo(type.limits().timeout()) > 0) {
                            throw problem;
                        }
                        context.around()
                                .waiting()
                                .pause(pause, "rate limit of provider " + type.name());
                    }
                }
            } catch (ProtocolException violation) {
                throw Failures.of(type.name(), request, violation);
            }
        }
    }

    private static Duration pause(BeltException problem, JsonObject error) {
        if (problem.code() != ProviderProblem.RATE_LIMITED) {
            return Duration.ZERO;
        }
        BigDecimal seconds = error.decimalIfAny("retryAfterSeconds");
        return seconds == null || seconds.signum() <= 0
                ? DEFAULT_RETRY
                : Duration.ofMillis(seconds.movePointRight(3).longValue());
    }

    private Answer once(Request request) throws InterruptedException {
        permits.acquire();
        RpcClient now = null;
        try {
            now = rpcClient();
            return now.ask(request, type.handshake().silence());
        } catch (RpcClient.Gone gone) {
            String words = now == null ? "" : now.stderr().lastWords();
            throw Failures.of(type.name(), request, gone, words);
        } finally {
            permits.release();
        }
    }

    /// The process, started if there is none. The lock is held during the start, so that there is only one.
    private synchronized RpcClient rpcClient() throws InterruptedException {
        if (closed) {
            throw new IllegalStateException("provider " + type.name() + " was closed");
        }
        RpcClient now = rpcClient;
        if (now == null || now.isOver()) {
            if (now != null) {
                now.close();
            }
            now = opened();
            rpcClient = now;
        }
        return now;
    }

    private RpcClient opened() throws InterruptedException {
        Handshake handshake = type.handshake();
        Map<String, String> secrets = ChildEnvironment.credentials(handshake, context);
        var hidden = new ArrayList<String>();
        context.credentials().secrets().values().forEach(each -> hidden.add(each.reveal()));
        RpcClient fresh =
                type.start(
                        ChildEnvironment.opened(handshake, context, options), List.copyOf(hidden));
        boolean ready = false;
        try {
            type.greet(fresh);
            open(fresh, secrets);
            ready = true;
            return fresh;
        } finally {
            if (!ready) {
                fresh.close();
            }
        }
    }

    private void open(RpcClient fresh, Map<String, String> secrets) throws InterruptedException {
        var params = new LinkedHashMap<String, Object>();
        params.put("cluster", context.cluster());
        params.put(
                "stateDir",
                context.stateDir().toAbsolutePath().normalize().resolve(type.name()).toString());
        params.put("options", new TreeMap<>(options));
        params.put("credentials", new TreeMap<>(secrets));
        var request = Request.read("open", params);
        try {
            if (fresh.ask(request, type.handshake().silence())
                    instanceof Answer.Declined(var error)) {
                throw Failures.of(type.name(), error);
            }
        } catch (RpcClient.Gone gone) {
            throw Failures.of(type.name(), request, gone, fresh.stderr().lastWords());
        } catch (ProtocolException violation) {
            throw Failures.of(type.name(), request, violation);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (rpcClient != null) {
            rpcClient.close();
        }
    }
}
