package belt.http.server;

import belt.core.BeltException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.HostPort;
import org.eclipse.jetty.util.VirtualThreads;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/// Listens on the Unix socket and on TLS, and passes every request with a well-formed head to one {@link ApiHandler} on
/// a virtual thread. The settings and the reasons behind them are in `docs/design/http.md`.
public final class ApiServer implements AutoCloseable {
    /// How long a client of beltd may take for a TLS handshake or the head of a request.
    public static final Duration HEAD_TIME = Duration.ofSeconds(20);

    private static final int HEAD_LIMIT_BYTES = 256 << 10;
    private static final int LONG_HEADS = 16;
    private static final int IDLE_MILLIS = 30_000;
    private static final int MAX_TRANSFER_BUFFER = 65_536;
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /// All of TLS 1.3; for TLS 1.2 those with forward secrecy and authenticated encryption.
    private static final String[] CIPHER_SUITES = {
        "TLS_AES_.*",
        "TLS_CHACHA20_POLY1305_SHA256",
        "TLS_ECDHE_(ECDSA|RSA)_WITH_(AES_(128|256)_GCM|CHACHA20_POLY1305)_SHA(256|384)"
    };

    private final Server server;
    private final List<SocketFile> socketFiles = new ArrayList<>();
    private final HeadDeadline headDeadline;
    private final SlowClientLimiter slowClients;
    private final Semaphore longHeads = new Semaphore(LONG_HEADS);

    private ApiServer(Server server, Duration headTime) {
        this.server = server;
        this.slowClients = new SlowClientLimiter(server, SlowClientLimiter.limitOfHeap(HEAP_BYTES));
        this.headDeadline = new HeadDeadline(server, headTime);
    }

    /// Starts to listen.
    ///
    /// @param listeners at least one
    /// @param product name and version for the `Server` header, such as `Docker/28.5.2`
    /// @param headTime how long a client may take for a TLS handshake or the head of a request; a body that is read as a
    ///     whole may take three times as long
    /// @throws BeltException.Conflict if a socket or port is in use
    /// @throws BeltException.OperationFailed if a socket cannot be created
    public static ApiServer start(
            List<Listener> listeners, String product, Duration headTime, ApiHandler handler) {
        Server jetty = new Server(threads(), null, buffers());
        jetty.setHandler(new JettyEntry(handler, product, new BodyLimiter(headTime, HEAP_BYTES)));
        jetty.setErrorHandler(new JsonErrors());
        jetty.setStopTimeout(0);
        ApiServer api = new ApiServer(jetty, headTime);
        List<SocketFile> files = new ArrayList<>();
        for (Listener listener : listeners) {
            switch (listener) {
                case Listener.Unix unix -> files.add(api.addUnix(unix));
                case Listener.Tls tls -> api.addTls(tls);
                case Listener.Loopback(var port) -> api.addLoopback(port);
            }
        }

        for (var connector : jetty.getConnectors()) {
            connector.addEventListener(api.slowClients);
            connector.addEventListener(api.headDeadline);
        }
        try {
            jetty.start();
            files.forEach(SocketFile::publish);
        } catch (BeltException e) {
            api.close();
            throw e;
        } catch (Exception e) { // Server.start declares Exception
            api.close();
            throw new BeltException.Conflict(
                            HttpProblem.CANNOT_LISTEN,
                            "cannot listen on "
                                    + listeners.stream()
                                            .map(Listener::where)
                                            .collect(Collectors.joining(" and ")),
                            e)
                    .withDetail(String.valueOf(e.getMessage()));
        }
        return api;
    }

    /// Adds a listener to the running server.
    ///
    /// @throws BeltException.Conflict if the port is in use
    public synchronized void listen(Listener.Tls tls) {
        if (!server.isRunning()) {
            return;
        }
        addTls(tls);
        var connector = List.of(server.getConnectors()).getLast();
        connector.addEventListener(slowClients);
        connector.addEventListener(headDeadline);
        server.manage(connector);
        try {
            connector.start();
        } catch (Exception e) { // LifeCycle.start declares Exception
            server.removeConnector(connector);
            throw new BeltException.Conflict(
                    HttpProblem.CANNOT_LISTEN, "cannot listen on " + tls.where(), e);
        }
    }

    private static QueuedThreadPool threads() {
        QueuedThreadPool pool = new QueuedThreadPool(8, 2, 60_000);
        pool.setName("http");
        pool.setReservedThreads(0);
        pool.setVirtualThreadsExecutor(VirtualThreads.getNamedVirtualThreadsExecutor("http-"));
        return pool;
    }

    private static ArrayByteBufferPool buffers() {
        return new ArrayByteBufferPool(0, 4096, MAX_TRANSFER_BUFFER, 64, 2 << 20, 8 << 20);
    }

    private static HttpConfiguration http() {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(HEAD_LIMIT_BYTES); // X-Registry-Config may exceed the usual 8 kB
        http.setResponseHeaderSize(8 << 10);
        http.setMaxResponseHeaderSize(HEAD_LIMIT_BYTES);
        http.setUriCompliance(UriCompliance.UNSAFE); // image names contain %2F
        // old clients send the socket's path as Host; strict mode also rejects bare line feeds
        http.setHttpCompliance(
                HttpCompliance.STRICT.with("docker", HttpCompliance.Violation.UNSAFE_HOST_HEADER));
        http.setServerAuthority(new HostPort("docker"));
        return http;
    }

    private SocketFile addUnix(Listener.Unix unix) {
        SocketFile file = new SocketFile(unix);
        HttpConnectionFactory factory = new HttpClients(http(), longHeads);
        factory.setInputBufferSize(16_384);
        var connector = new UnixConnector(server, factory, file::bound);
        connector.setUnixDomainPath(file.prepare());
        connector.setIdleTimeout(IDLE_MILLIS);
        connector.setAcceptQueueSize(1024);
        server.addConnector(connector);
        socketFiles.add(file);
        return file;
    }

    private void addTls(Listener.Tls tls) {
        SslContextFactory.Server ssl = new SslContextFactory.Server();
        ssl.setSslContext(tls.context());
        ssl.setNeedClientAuth(true);
        ssl.setIncludeProtocols("TLSv1.3", "TLSv1.2");
        ssl.setIncludeCipherSuites(CIPHER_SUITES);
        ssl.setRenegotiationAllowed(false);
        ssl.setEndpointIdentificationAlgorithm(null); // clients have names, not addresses
        HttpConfiguration https = http();
        https.addCustomizer(new SecureRequestCustomizer(false));
        addTcp(
                tls.address(),
                new HalfClosingTls(ssl, "http/1.1"),
                new HttpClients(https, longHeads));
    }

    private void addLoopback(int port) {
        addTcp(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port),
                new HttpClients(http(), longHeads));
    }

    private void addTcp(InetSocketAddress address, ConnectionFactory... factories) {
        for (ConnectionFactory factory : factories) {
            if (factory instanceof HttpConnectionFactory http) {
                http.setInputBufferSize(16_384);
            }
        }
        var connector = new ServerConnector(server, 1, 1, factories);
        connector.setHost(address.getAddress().getHostAddress());
        connector.setPort(address.getPort());
        connector.setIdleTimeout(IDLE_MILLIS);
        connector.setAcceptQueueSize(1024);
        server.addConnector(connector);
    }

    /// The address of the first TLS listener; empty if there is none.
    public Optional<InetSocketAddress> tlsAddress() {
        return tcpAddress();
    }

    /// The address of the first listener on TCP; empty if there is none.
    public Optional<InetSocketAddress> tcpAddress() {
        for (var connector : server.getConnectors()) {
            if (connector instanceof ServerConnector tcp) {
                return Optional.of(new InetSocketAddress(tcp.getHost(), tcp.getLocalPort()));
            }
        }
        return Optional.empty();
    }

    /// Stops immediately: aborts running requests and removes the socket files.
    @Override
    public synchronized void close() {
        headDeadline.stop();
        try {
            server.stop();
        } catch (Exception e) { // Server.stop declares Exception
            throw new BeltException.Bug("the HTTP server did not stop", e);
        } finally {
            socketFiles.forEach(SocketFile::remove);
        }
    }

    static boolean isUnix(SocketAddress address) {
        return !(address instanceof InetSocketAddress);
    }
}
