package belt.gateway;

import belt.core.json.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/// A Docker Engine in memory: it keeps containers, images and volumes, and refuses what an engine refuses.
final class FakeEngine implements AutoCloseable {
    private final String name;
    private final HttpServer server;
    private final Map<String, JsonObject> containers = new LinkedHashMap<>();
    private final Set<String> images = ConcurrentHashMap.newKeySet();
    private final Set<String> volumes = ConcurrentHashMap.newKeySet();
    private final AtomicInteger made = new AtomicInteger();
    private final AtomicInteger loadedBytes = new AtomicInteger();

    private FakeEngine(String name, HttpServer server) {
        this.name = name;
        this.server = server;
    }

    static FakeEngine start(String name, String... images) throws IOException {
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var engine = new FakeEngine(name, server);
        engine.images.addAll(List.of(images));
        server.createContext("/", engine::answer);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        return engine;
    }

    EngineAddress address() {
        return new EngineAddress("", "127.0.0.1", server.getAddress().getPort(), null);
    }

    synchronized List<JsonObject> containers() {
        return List.copyOf(containers.values());
    }

    /// The size of the last image that it was sent.
    int loadedBytes() {
        return loadedBytes.get();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath().replaceFirst("^/v1\\.\\d+", "");
            String query = String.valueOf(exchange.getRequestURI().getQuery());
            byte[] body = exchange.getRequestBody().readAllBytes();
            String[] parts = path.substring(1).split("/");
            String route = exchange.getRequestMethod() + " " + parts[0];
            switch (route) {
                case "GET version" ->
                        json(
                                exchange,
                                200,
                                "{'Version':'28','ApiVersion':'1.51','MinAPIVersion':'1.24'}");
                case "GET info" -> json(exchange, 200, info());
                case "GET events" ->
                        json(
                                exchange,
                                200,
                                "{'Type':'container','Action':'start','from':'nginx','timeNano':7}\n");
                case "GET networks" ->
                        json(
                                exchange,
                                200,
                                "[{'Name':'bridge','Id':'b" + name + "','Scope':'local'}]");
                case "GET volumes" -> json(exchange, 200, volumes());
                case "POST volumes" -> {
                    volumes.add(JsonObject.parse(body).text("Name"));
                    json(exchange, 201, new String(body, StandardCharsets.UTF_8));
                }
                case "GET images" -> image(exchange, parts);
                case "POST images" -> {
                    loadedBytes.set(body.length);
                    images.add(query.replaceFirst(".*fromImage=([^&]+)&tag=([^&]+).*", "$1:$2"));
                    json(exchange, 200, "{'status':'got " + body.length + " bytes'}\n");
                }
                default -> container(exchange, parts, query, body);
            }
        }
    }

    private synchronized String info() {
        return ("{'Name':'%s','ID':'ID-%s','NCPU':2,'MemTotal':1000,'Containers':%d,'ContainersRunning':%d,"
                        + "'Labels':['zone=%s']}")
                .formatted(name, name, containers.size(), containers.size(), name);
    }

    private String volumes() {
        return "{'Volumes':["
                + String.join(",", volumes.stream().map(each -> "{'Name':'" + each + "'}").toList())
                + "]}";
    }

    private void image(HttpExchange exchange, String[] parts) throws IOException {
        if (parts[1].equals("json")) {
            var list = new ArrayList<String>();
            images.forEach(each ->
                    list.add("{'Id':'sha-" + each + "','RepoTags':['" + each + "'],'Created':1}"));
            json(exchange, 200, "[" + String.join(",", list) + "]");
        } else {
            json(exchange, images.contains(parts[1]) ? 200 : 404, "{'message':'No such image'}");
        }
    }

    private synchronized void container(
            HttpExchange exchange, String[] parts, String query, byte[] body) throws IOException {
        if (parts[1].equals("json")) {
            var list = new ArrayList<String>();
            containers.forEach((id, each) -> list.add(listed(id, each)));
            json(exchange, 200, "[" + String.join(",", list) + "]");
            return;
        }
        if (parts[1].equals("create")) {
            create(exchange, query, JsonObject.parse(body));
            return;
        }
        String word = parts[1];
        String id =
                containers.entrySet().stream()
                        .filter(each ->
                                each.getKey().startsWith(word)
                                        || each.getValue().text("Name").equals("/" + word))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse("");
        if (id.isEmpty()) {
            json(exchange, 404, "{'message':'No such container: " + word + "'}");
        } else if (exchange.getRequestMethod().equals("DELETE")) {
            containers.remove(id);
            exchange.sendResponseHeaders(204, -1);
        } else if (parts[2].equals("json")) {
            send(exchange, 200, containers.getOrDefault(id, JsonObject.empty()).bytes());
        } else {
            send(exchange, 200, (parts[2] + " of " + name + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String listed(String id, JsonObject each) {
        return "{'Id':'%s','Names':['%s'],'Created':%d,'State':'running','Ports':[]}"
                .formatted(id, each.text("Name"), each.number("Made"));
    }

    private void create(HttpExchange exchange, String query, JsonObject body) throws IOException {
        String image = body.text("Image");
        if (!images.contains(image.contains(":") ? image : image + ":latest")) {
            json(exchange, 404, "{'message':'No such image: " + image + "'}");
            return;
        }
        int number = made.incrementAndGet();
        String id = Integer.toHexString(name.hashCode() & 0xff) + "%062x".formatted(number);
        String own = query.replaceFirst(".*name=([^&]*).*", "$1");
        body.put("/" + (own.equals(query) ? "made-up-" + number : own), "Name");
        body.put(id, "Id").put((long) number, "Made").put(body.texts("Env"), "Config", "Env");
        containers.put(id, body);
        json(exchange, 201, "{'Id':'" + id + "','Warnings':[]}");
    }

    private static void json(HttpExchange exchange, int status, String quoted) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        send(exchange, status, quoted.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
