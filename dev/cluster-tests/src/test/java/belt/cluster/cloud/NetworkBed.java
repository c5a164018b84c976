package belt.cluster.cloud;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An Internet with DNS, a web server and two registries, and a laptop that is connected to it: this process and its children.
/// {@link CloudBed} adds the clouds. Needs root and `dev/isolated`. Used by one thread.
public final class NetworkBed {
    /// The programs that it needs. {@link Condition#PROXY} also needs `tinyproxy`.
    public static final List<String> PROGRAMS = List.of("dnsmasq", "docker-registry", "openssl");

    private static final int PROXY_PORT = 3128;

    private final Internet internet;
    private final Registry hub;
    private final Registry privateRegistry;
    private final Services services;
    private final Laptop laptop;
    private @Nullable Hosting hosting;
    private final List<Daemon> daemons = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();

    private NetworkBed(Path directory, List<Condition> conditions)
            throws IOException, InterruptedException {
        Certificates certificates = Certificates.create(directory, Services.NAMES);
        internet = Internet.create(conditions.contains(Condition.DISTANCE));
        hub =
                Registry.start(
                        directory,
                        certificates,
                        Registry.HUB,
                        Registry.HUB_TOKENS,
                        repository -> !repository.startsWith("private/"));
        privateRegistry =
                Registry.start(
                        directory, certificates, Registry.PRIVATE, Registry.PRIVATE, _ -> false);
        services = Services.start(internet, certificates, hub, privateRegistry);
        laptop = Laptop.connect(internet, directory, certificates);
        daemons.add(NameServers.startPublic(internet, directory));
        daemons.add(NameServers.startStub(directory));
        environment.put("BED_LOGS", directory.toString());
        environment.put("SSL_CERT_FILE", Laptop.AUTHORITY.toString());
        environment.put("CURL_CA_BUNDLE", Laptop.AUTHORITY.toString());
        if (conditions.contains(Condition.HOSTING)) {
            hosting = Hosting.start(internet, directory);
            environment.putAll(Hosting.ENVIRONMENT);
            hub.push(
                    "library/postgres:15",
                    ContainerImage.postgres().withLayer(ContainerImage.psqlLayer()));
            hub.push("library/busybox:latest", ContainerImage.busybox("busybox"));
        }
        if (conditions.contains(Condition.PROXY)) {
            startProxy(directory);
            setProxyVariables("http://" + Services.PROXY + ":" + PROXY_PORT, "localhost,127.0.0.1");
        } else {
            setProxyVariables("", "*");
        }
    }

    /// From now until {@link #close}, this process resolves and trusts only the test bed's servers, even in `HOST_NETWORK`.
    ///
    /// @param directory for the registries' data and the servers' logs
    public static NetworkBed start(Path directory, Condition... conditions)
            throws IOException, InterruptedException {
        Laptop.requireIsolation();
        return new NetworkBed(
                Files.createTempDirectory(Files.createDirectories(directory), "internet"),
                List.of(conditions));
    }

    private void startProxy(Path directory) throws IOException, InterruptedException {
        Path configuration =
                Files.writeString(
                        directory.resolve("proxy.conf"),
                        "Port " + PROXY_PORT + "\nTimeout 600\nLogLevel Connect\n");
        daemons.add(
                Daemon.start(
                        internet.namespace().kernel(),
                        PROXY_PORT,
                        directory.resolve("proxy.log"),
                        List.of("tinyproxy", "-d", "-c", configuration.toString())));
        laptop.blockWebPorts();
    }

    private void setProxyVariables(String url, String exceptions) {
        Map.of("http_proxy", url, "https_proxy", url, "no_proxy", exceptions)
                .forEach((name, value) -> {
                    environment.put(name, value);
                    environment.put(name.toUpperCase(Locale.ROOT), value);
                });
    }

    /// The variables for programs on the laptop.
    public Map<String, String> environment() {
        return Map.copyOf(environment);
    }

    /// Docker Hub, initially empty. Only repositories below `private/` need a login.
    public Registry hub() {
        return hub;
    }

    /// The registry at {@link Registry#PRIVATE}, which always needs a login.
    public Registry privateRegistry() {
        return privateRegistry;
    }

    /// Serves a file at `downloads.test/NAME`, over HTTP and HTTPS.
    public void offerDownload(String name, byte[] content) {
        services.serve("/" + name, exchange -> Replies.bytes(exchange, 200, content));
    }

    Internet internet() {
        return internet;
    }

    Services services() {
        return services;
    }

    Laptop laptop() {
        return laptop;
    }

    public void close() throws InterruptedException {
        if (hosting != null) {
            hosting.close();
        }
        daemons.forEach(Daemon::close);
        laptop.disconnect();
        services.close();
        hub.close();
        privateRegistry.close();
        internet.remove();
    }
}
