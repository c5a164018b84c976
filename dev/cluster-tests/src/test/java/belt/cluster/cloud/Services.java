package belt.cluster.cloud;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/// What belt and its machines expect of the internet: packages, downloads, registries, the vendors' APIs, and a service that
/// tells a caller its address.
final class Services implements AutoCloseable {
    static final String ADDRESS = "198.51.100.1";
    static final String APT = "http://" + ADDRESS + "/apt";
    static final String OWN_ADDRESS = "http://" + ADDRESS + "/address";
    static final String ADDRESS_V6 = "2001:db8::1";
    static final String PROXY = "proxy.test";

    /// The only name without an IPv4 address.
    static final String DOWNLOADS_V6 = "ipv6.downloads.test";

    static final List<String> NAMES =
            List.of(
                    "downloads.test",
                    DOWNLOADS_V6,
                    PROXY,
                    Registry.PRIVATE,
                    Registry.HUB,
                    Registry.HUB_TOKENS,
                    "index.docker.io");

    private final List<HttpServer> servers;
    private final Namespace namespace;
    private final List<TcpRelay> relays = new ArrayList<>();

    private Services(List<HttpServer> servers, Namespace namespace) {
        this.namespace = namespace;
        this.servers = servers;
    }

    static Services start(
            Internet internet, Certificates certificates, Registry hub, Registry privateRegistry)
            throws InterruptedException {
        Namespace namespace = internet.namespace();
        HttpServer http =
                namespace.kernel().call(() -> HttpServer.create(new InetSocketAddress(80), 0));
        HttpsServer https =
                namespace.kernel().call(() -> HttpsServer.create(new InetSocketAddress(443), 0));
        https.setHttpsConfigurator(new HttpsConfigurator(certificates.tls()));
        HttpHandler registries =
                exchange -> {
                    String host = exchange.getRequestHeaders().getFirst("Host");
                    (Registry.PRIVATE.equals(host) ? privateRegistry : hub).answer(exchange);
                };
        https.createContext("/v2/", registries);
        https.createContext("/token", registries);
        var services = new Services(List.of(http, https), namespace);
        services.serve("/address", Services::tellAddress);
        for (HttpServer server : services.servers) {
            server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
            server.start();
        }
        return services;
    }

    void serve(String path, HttpHandler handler) {
        servers.forEach(server -> server.createContext(path, handler));
    }

    /// Serves an apt source at {@link #APT}.
    void servePackages(Path packages) {
        serve("/apt/", exchange -> sendFile(exchange, packages));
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
        Replies.text(
                exchange, 200, exchange.getRemoteAddress().getAddress().getHostAddress() + "\n");
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
        relays.forEach(TcpRelay::close);
    }
}
