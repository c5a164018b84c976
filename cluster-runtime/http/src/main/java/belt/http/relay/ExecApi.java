package belt.http.relay;

import belt.core.Deadline;
import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.spec.ApiError;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/// `POST /belt/v1/containers/ID/exec`: creates, starts and inspects a process, for which Docker's API takes three requests. The body is that
/// of the creation, with the start's `Detach`. The frame that confirms the end of the output contains the exit code.
public final class ExecApi {
    /// The engine may close the output shortly before it records the exit code.
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration EXIT_INTERVAL = Duration.ofMillis(10);

    private final Engine engine;
    private final EnginePassThrough passThrough;

    public ExecApi(Engine engine) {
        this.engine = engine;
        this.passThrough = new EnginePassThrough(engine);
    }

    public void addTo(Router router) {
        router.on(Permission.DEPLOY, "POST", "/belt/v1/containers/{id}/exec", this::exec);
    }

    private void exec(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        byte[] body = exchange.body(OlderEngine.BODY_LIMIT_BYTES);
        String container = URLEncoder.encode(parts.getFirst(), StandardCharsets.UTF_8);
        exchange.rewrite("/containers/" + container + "/exec", body);
        HostAccessGuard.check(exchange, engine);
        JsonObject start = JsonObject.empty().put(isDetached(body), "Detach");
        exchange.mayBeSilent();
        Engine.Answer created = engine.ask("POST", exchange.path(), ByteBuffer.wrap(body));
        if (created.status() >= 300) {
            exchange.send(created.status(), "application/json", created.bytes());
            return;
        }
        String process = "/exec/" + created.json().text("Id");
        exchange.rewrite(process + "/start", start.bytes());
        passThrough.answer(exchange, () -> exitCode(process));
    }

    private static boolean isDetached(byte[] body) {
        try {
            return JsonObject.parse(body).flag("Detach");
        } catch (IOException e) {
            throw ApiError.badRequest("the body is not a JSON object: " + e.getMessage());
        }
    }

    private byte[] exitCode(String process) throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(EXIT_TIMEOUT);
        do {
            JsonObject state = inspect(process);
            if (!state.flag("Running") && state.find("ExitCode") != null) {
                return ByteBuffer.allocate(Integer.BYTES)
                        .putInt((int) state.number("ExitCode"))
                        .array();
            }
        } while (deadline.pause(EXIT_INTERVAL));
        throw new IOException("the output ended before the process");
    }

    private JsonObject inspect(String process) throws IOException {
        try {
            Engine.Answer answer = engine.get(process + "/json");
            if (answer.status() != 200) {
                throw new IOException("the engine returned status " + answer.status());
            }
            return answer.json();
        } catch (ApiError e) {
            throw new IOException(e.text(), e);
        }
    }
}
