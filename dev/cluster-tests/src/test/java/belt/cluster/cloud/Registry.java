package belt.cluster.cloud;

import belt.linux.NetNamespace;
import com.sun.net.httpserver.HttpExchange;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/// A real `docker-registry` with token authentication, behind a reverse proxy that counts, limits and delays pulls. Thread-safe.
public final class Registry {
    /// The only account. It may pull from and push to every repository.
    public static final String USER = "deploy";

    /// The host name of the private registry.
    public static final String PRIVATE = "registry.test";

    static final String HUB = "registry-1.docker.io";
    static final String HUB_TOKENS = "auth.docker.io";

    private final TokenIssuer tokens;
    private final Daemon daemon;
    private final URI backend;
    private final HttpClient client =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .build();
    private final AtomicInteger pulls = new AtomicInteger();
    private final AtomicInteger layerDownloads = new AtomicInteger();
    private volatile long pullLimit = Long.MAX_VALUE;
    private volatile Duration layerDelay = Duration.ZERO;
    private volatile boolean available = true;

    private Registry(TokenIssuer tokens, Daemon daemon, URI backend) {
        this.tokens = tokens;
        this.daemon = daemon;
        this.backend = backend;
    }

    /// @param tokenHost the host name at which clients request tokens
    /// @param isPublic whether a repository can be pulled without a login
    static Registry start(
            Path directory,
            Certificates certificates,
            String host,
            String tokenHost,
            Predicate<String> isPublic)
            throws IOException, InterruptedException {
        int port;
        try (var unused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = unused.getLocalPort();
        }
        Path configuration =
                Files.writeString(
                        directory.resolve(host + ".yaml"),
                        """
                        version: 0.1
                        log: {level: error}
                        storage: {filesystem: {rootdirectory: "%1$s"}}
                        http: {addr: "127.0.0.1:%2$d", host: "https://%3$s"}
                        auth:
                          token: {realm: "https://%4$s/token", service: %3$s, issuer: %3$s, rootcertbundle: "%5$s"}
                        """
                                .formatted(
                                        directory.resolve(host),
                                        port,
                                        host,
                                        tokenHost,
                                        certificates.authority()));
        // As at Docker Hub, a missing repository looks like a private one.
        Path repositories = directory.resolve(host).resolve("docker/registry/v2/repositories");
        return new Registry(
                new TokenIssuer(
                        certificates,
                        host,
                        isPublic.and(name -> Files.exists(repositories.resolve(name)))),
                Daemon.start(
                        NetNamespace.OWN,
                        port,
                        directory.resolve(host + ".log"),
                        List.of("docker-registry", "serve", configuration.toString())),
                URI.create("http://127.0.0.1:" + port));
    }

    /// Stores a multi-platform image, regardless of limits and outages.
    ///
    /// @param reference `REPOSITORY:TAG` without a host, such as `library/postgres:15`
    /// @return the digest of the image index
    public String push(String reference, ContainerImage image)
            throws IOException, InterruptedException {
        String[] parts = reference.split(":", -1);
        if (parts.length != 2) {
            throw new IllegalArgumentException("'" + reference + "' is not REPOSITORY:TAG");
        }
        URI repository = backend.resolve("/v2/" + parts[0] + "/");
        return new ImageUpload(client, repository, tokens.issue(List.of(parts[0]), true))
                .push(parts[1], image);
    }

    /// The current password of {@link #USER}.
    public String password() {
        return tokens.password();
    }

    /// Invalidates the password and all tokens. {@link #password} then returns a new one.
    public void expireLogin() {
        tokens.expireLogin();
    }

    /// Allows this many more pulls, and then answers each GET of a manifest with status 429.
    public void limitPulls(int remaining) {
        pullLimit = (long) pulls.get() + remaining;
    }

    /// Delays each download of a layer.
    public void delayLayers(Duration delay) {
        layerDelay = delay;
    }

    /// While the registry is unavailable, it answers every request with status 503.
    public void setAvailable(boolean available) {
        this.available = available;
    }

    /// How often the manifest of one platform was downloaded. Image indexes and HEAD requests do not count.
    public int pulls() {
        return pulls.get();
    }

    /// How many downloads of layers have started.
    public int layerDownloads() {
        return layerDownloads.get();
    }

    void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!available) {
                Replies.registryError(exchange, 503, "UNAVAILABLE", "the registry is down");
            } else if (exchange.getRequestURI().getPath().equals("/token")) {
                tokens.answer(exchange);
            } else if (downloads(exchange, "manifests") && pulls.get() >= pullLimit) {
                Replies.registryError(
                        exchange, 429, "TOOMANYREQUESTS", "the pull rate limit is reached");
            } else {
                relay(
                        client.send(backendRequest(exchange), BodyHandlers.ofInputStream()),
                        exchange);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private HttpRequest backendRequest(HttpExchange exchange) {
        String method = exchange.getRequestMethod();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(backend.resolve(exchange.getRequestURI()))
                        .method(
                                method,
                                List.of("POST", "PUT", "PATCH").contains(method)
                                        ? BodyPublishers.ofInputStream(exchange::getRequestBody)
                                        : BodyPublishers.noBody());
        for (String name : List.of("Accept", "Content-Type", "Content-Range", "Range")) {
            exchange.getRequestHeaders()
                    .getOrDefault(name, List.of())
                    .forEach(value -> request.header(name, value));
        }
        String authorization = exchange.getRequestHeaders().getFirst("Authorization");
        if (authorization != null && tokens.isCurrent(authorization)) {
            request.header("Authorization", authorization);
        }
        return request.build();
    }

    private void relay(HttpResponse<InputStream> response, HttpExchange exchange)
            throws IOException, InterruptedException {
        try (var body = new BufferedInputStream(response.body())) {
            body.mark(1);
            int first = body.read();
            body.reset();
            String type = response.headers().firstValue("Content-Type").orElse("");
            if (downloads(exchange, "manifests") && type.contains(".manifest.v")) {
                pulls.incrementAndGet();
            }
            // Errors and image configurations are JSON. All other blobs are layers.
            if (downloads(exchange, "blobs") && first != '{') {
                layerDownloads.incrementAndGet();
                Thread.sleep(layerDelay);
            }
            response.headers().map().forEach(exchange.getResponseHeaders()::put);
            long length = response.headers().firstValueAsLong("Content-Length").orElse(0);
            exchange.sendResponseHeaders(response.statusCode(), first < 0 ? -1 : length);
            body.transferTo(exchange.getResponseBody());
        }
    }

    private static boolean downloads(HttpExchange exchange, String kind) {
        return exchange.getRequestMethod().equals("GET")
                && exchange.getRequestURI().getPath().matches("/v2/.+/" + kind + "/[^/]+");
    }

    void close() {
        client.shutdownNow();
        daemon.close();
    }
}
