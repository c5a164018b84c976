package belt.operations.applications.stack;

import belt.core.json.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// A manager of an empty cluster on loopback that records the objects which the docker client creates.
public final class DockerRecorder implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, JsonObject> made = new TreeMap<>();

    private DockerRecorder(HttpServer server) {
        this.server = server;
    }

    public static DockerRecorder start() throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var recorder = new DockerRecorder(HttpServer.create(address, 0));
        recorder.server.createContext("/", recorder::answer);
        recorder.server.start();
        return recorder;
    }

    /// Runs a docker client against it.
    ///
    /// @return what it printed
    public String run(List<String> words, Map<String, String> env)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(env);
        builder.environment()
                .put("DOCKER_HOST", "tcp://127.0.0.1:" + server.getAddress().getPort());
        Process process = builder.start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor(1, TimeUnit.MINUTES);
        return process.exitValue() == 0 ? said : "failed: " + said;
    }

    /// The body of each request that creates something, by `networks st_default`.
    public synchronized Map<String, JsonObject> made() {
        return new TreeMap<>(made);
    }

    private void answer(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String path = exchange.getRequestURI().getPath().replaceFirst("^/v[0-9.]+", "");
        String query = String.valueOf(exchange.getRequestURI().getRawQuery());
        if (exchange.getRequestMethod().equals("POST")) {
            JsonObject object = JsonObject.parse(body);
            String kind = path.substring(1, path.indexOf('/', 1));
            synchronized (this) {
                made.put(kind + " " + object.text("Name"), object);
            }
            reply(exchange, 201, "{\"ID\":\"made\",\"Id\":\"made\"}");
        } else if (path.equals("/_ping")) {
            reply(exchange, 200, "OK");
        } else if (path.equals("/info")) {
            reply(exchange, 200, "{\"Swarm\":{\"ControlAvailable\":true}}");
        } else if (path.startsWith("/networks/")) {
            reply(exchange, 200, "{\"Name\":\"n\",\"Id\":\"n\",\"Scope\":\"swarm\"}");
        } else if (path.equals("/secrets") || path.equals("/configs")) {
            reply(exchange, 200, named(query));
        } else if (path.startsWith("/secrets/")
                || path.startsWith("/configs/")
                || path.startsWith("/distribution/")) {
            reply(exchange, 404, "{\"message\":\"not found\"}");
        } else {
            reply(exchange, 200, "[]");
        }
    }

    /// Reports every requested secret or config as existing.
    private static String named(String query) {
        try {
            String filters =
                    URLDecoder.decode(
                            query.replaceFirst(".*filters=([^&]*).*", "$1"),
                            StandardCharsets.UTF_8);
            var found = new ArrayList<String>();
            JsonObject.parse(filters.getBytes(StandardCharsets.UTF_8))
                    .object("name")
                    .members()
                    .keySet()
                    .forEach(name ->
                            found.add(
                                    JsonObject.empty()
                                            .put("id-" + name, "ID")
                                            .put(name, "Spec", "Name")
                                            .toString()));
            return found.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void reply(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Api-Version", "1.41");
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, head ? -1 : bytes.length);
        if (!head) {
            exchange.getResponseBody().write(bytes);
        }
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
