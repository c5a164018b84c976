package belt.cluster.cloud;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/// What belt and its machines expect of the internet: packages, the vendors' APIs, and a service that tells a caller its address.
final class Services implements AutoCloseable {
    static final String ADDRESS = "198.51.100.1";
    static final String APT = "http://" + ADDRESS + "/apt";
    static final String OWN_ADDRESS = "http://" + ADDRESS + "/address";

    private final HttpServer server;

    private final Namespace namespace;
    private final List<TcpRelay> relays = new ArrayList<>();

    private Services(HttpServer server, Namespace namespace) {
        this.namespace = namespace;
        this.server = server;
    }

    static Services start(Internet internet, Path packages) throws InterruptedException {
        HttpServer server =
                internet.namespace()
                        .kernel()
                        .call(() -> HttpServer.create(new InetSocketAddress(ADDRESS, 80), 0));
        server.createContext("/apt/", exchange -> sendFile(exchange, packages));
        server.createContext("/address", Services::tellAddress);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        return new Services(server, internet.namespace());
    }

    /// Makes a server on loopback reachable at a public address, for the operator and for machines.
    URI publish(URI loopback) throws InterruptedException {
        ServerSocket listener =
                namespace
                        .kernel()
                        .call(() ->
                                new ServerSocket(
                                        loopback.getPort(), 256, InetAddress.ofLiteral(ADDRESS)));
        relays.add(TcpRelay.start(listener, loopback));
        return URI.create(loopback.toString().replace(loopback.getHost(), ADDRESS));
    }

    private static void sendFile(HttpExchange exchange, Path folder) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            Path file = folder.resolve(path.substring(path.lastIndexOf('/') + 1));
            if (!Files.isRegularFile(file)) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            exchange.sendResponseHeaders(200, Files.size(file));
            Files.copy(file, exchange.getResponseBody());
        }
    }

    private static void tellAddress(HttpExchange exchange) throws IOException {
        try (exchange) {
            String line = exchange.getRemoteAddress().getAddress().getHostAddress() + "\n";
            exchange.sendResponseHeaders(200, line.length());
            exchange.getResponseBody().write(line.getBytes(StandardCharsets.US_ASCII));
        }
    }

    @Override
    public void close() {
        server.stop(0);
        relays.forEach(TcpRelay::close);
    }
}
