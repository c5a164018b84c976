package belt.http.swarm.network;

import belt.core.json.JsonObject;
import belt.http.json.JsonBodies;
import belt.http.relay.Engine;
import belt.http.relay.EngineForClient;
import belt.http.server.ApiHandler;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.spec.ApiError;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// `GET /distribution/{image}/json`, which clients request before they create a service. An image that exists only on
/// the nodes is in no registry; with an unreachable registry the engine would take half a minute for the same result, a
/// warning of the client.
public final class ImagesApi {
    private static final int REGISTRY_TIMEOUT_SECONDS = 8;

    private final Engine engine;
    private final ApiHandler passThrough;

    public ImagesApi(Engine engine, ApiHandler passThrough) {
        this.engine = engine;
        this.passThrough = passThrough;
    }

    public void addTo(Router router) {
        router.on(Permission.DEPLOY, "GET", "/distribution/{name...}/json", this::distribution);
    }

    private void distribution(Exchange exchange, List<String> parts)
            throws IOException, InterruptedException {
        String name = parts.getFirst();
        if (!engine.isConfigured()) {
            throw ApiError.notFound("this node has no engine to query a registry for " + name);
        }
        Optional<JsonObject> image = engine.find("/images/" + path(name) + "/json");
        if (image.isPresent() && !cameFromRegistry(name, image.get(), exchange)) {
            throw ApiError.notFound(name + " exists only on this node, not in a registry");
        }
        if (exchange.header("X-Registry-Auth") != null) {
            passThrough.answer(exchange); // the engine needs the credentials
            return;
        }
        Engine.Answer answer = ask(name, exchange);
        exchange.send(answer.status(), "application/json", JsonBodies.document(answer.value()));
    }

    private Engine.Answer ask(String name, Exchange exchange)
            throws IOException, InterruptedException {
        Callable<Engine.Answer> question =
                () ->
                        new EngineForClient(engine, exchange)
                                .getWithCredentials("/distribution/" + path(name) + "/json");
        FutureTask<Engine.Answer> asked = new FutureTask<>(question);
        Thread thread = Thread.ofVirtual().name("registry").start(asked);
        try {
            return asked.get(REGISTRY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            thread.interrupt(); // closes the connection, so that the engine stops
            throw new ApiError(
                    504,
                    "the registry of "
                            + name
                            + " did not respond within "
                            + REGISTRY_TIMEOUT_SECONDS
                            + " s");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ApiError problem) {
                throw problem;
            }
            throw new IOException(
                    "the engine did not respond to a request for " + name, e.getCause());
        }
    }

    /// The engine's classic store has digests only for pulled and pushed images. That of containerd gives every image its
    /// id as digest, so the registry is asked whether it has this very image, and not just one of its name.
    private boolean cameFromRegistry(String name, JsonObject image, Exchange exchange)
            throws IOException, InterruptedException {
        List<String> digests = image.texts("RepoDigests");
        if (digests.isEmpty()) {
            return false;
        }
        String byId = "@" + image.text("Id");
        boolean containerd = digests.getFirst().endsWith(byId);
        if (!containerd || name.contains("@")) {
            return true;
        }
        String repository = name.replaceFirst(":[^:/]*$", "");
        Engine.Answer answer = ask(repository + byId, exchange);
        if (answer.status() != 200 && answer.status() != 404) {
            // A refusal says nothing about the image, and the client needs its reason.
            throw new ApiError(answer.status(), answer.json().text("message"));
        }
        return answer.status() == 200;
    }

    private static String path(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("%2F", "/");
    }
}
