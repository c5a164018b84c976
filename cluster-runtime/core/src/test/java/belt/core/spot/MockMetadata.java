package belt.core.spot;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/// EC2's metadata service on loopback, as far as spot notices go. It requires tokens.
public final class MockMetadata implements AutoCloseable {
    private final HttpServer server;
    private final AtomicInteger tokens = new AtomicInteger();
    private final AtomicInteger questions = new AtomicInteger();
    private volatile String valid = "";
    private volatile String notice = "";

    public MockMetadata() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/latest/api/token", this::token);
        server.createContext("/latest/meta-data/spot/instance-action", this::action);
        server.start();
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public void announce(String text) {
        notice = text;
    }

    public void expireToken() {
        valid = "";
    }

    public int tokens() {
        return tokens.get();
    }

    public int questions() {
        return questions.get();
    }

    private void token(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("PUT")
                && exchange.getRequestHeaders()
                        .containsKey("X-aws-ec2-metadata-token-ttl-seconds")) {
            valid = "token" + tokens.incrementAndGet();
            answer(exchange, 200, valid);
        } else {
            answer(exchange, 400, "bad request");
        }
    }

    private void action(HttpExchange exchange) throws IOException {
        String text = notice;
        if (!valid.equals(exchange.getRequestHeaders().getFirst("X-aws-ec2-metadata-token"))
                || valid.isEmpty()) {
            answer(exchange, 401, "unauthorized");
        } else {
            questions.incrementAndGet();
            answer(exchange, text.isEmpty() ? 404 : 200, text.isEmpty() ? "not found" : text);
        }
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
