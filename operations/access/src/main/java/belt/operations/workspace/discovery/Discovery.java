package belt.operations.workspace.discovery;

import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.NodePattern;
import belt.core.TextFile;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Where the engines are written down, as `swarm manage` and `swarm join` had it.
public sealed interface Discovery {
    /// The port of engines without one.
    int ENGINE_PORT = 2376;

    /// Where classic Swarm kept the engines in a store, below the path of the discovery.
    String USUAL_PATH = "docker/swarm/nodes";

    /// In the text itself.
    record Listed(List<HostPort> engines) implements Discovery {}

    /// In a file with a line for each engine or range of engines.
    record InFile(Path file) implements Discovery {}

    /// In a store with a key for each engine, whose value is its address.
    ///
    /// @param servers tried in their order
    /// @param path without a slash at its ends
    /// @param tls null for connections in the clear
    record InStore(Store store, List<HostPort> servers, String path, @Nullable SSLContext tls)
            implements Discovery {}

    /// A store.
    enum Store {
        CONSUL(8500),
        ETCD(2379),
        ZOOKEEPER(2181);

        private final int port;

        Store(int port) {
            this.port = port;
        }
    }

    /// How a store is asked.
    ///
    /// @param path in place of {@link #USUAL_PATH}; empty for that
    /// @param tls for its servers; null for connections in the clear
    record StoreOptions(String path, @Nullable SSLContext tls) {
        public static final StoreOptions DEFAULT = new StoreOptions("", null);
    }

    /// Reads a discovery such as `nodes://10.0.0.[1:3]:2376` or `consul://10.0.0.9:8500/swarm`.
    ///
    /// @param folder for relative paths
    /// @throws BeltException.InvalidInput if it is none
    static Discovery parse(String text, Path folder, StoreOptions options) {
        int at = text.indexOf("://");
        String scheme = at < 0 ? "nodes" : text.substring(0, at);
        String rest = at < 0 ? text : text.substring(at + 3);
        if (rest.isBlank()) {
            throw invalid("'" + text + "' contains no address");
        }
        return switch (scheme) {
            case "nodes" -> new Listed(engines(rest));
            case "file" -> new InFile(folder.resolve(rest));
            case "consul" -> store(Store.CONSUL, rest, options);
            case "etcd" -> store(Store.ETCD, rest, options);
            case "zk" -> store(Store.ZOOKEEPER, rest, options);
            case "token" ->
                    throw invalid("the public token:// discovery service was shut down in 2019")
                            .withRemedy("belt swarm list nodes://HOST:PORT");
            default -> throw invalid("unknown discovery backend " + scheme + "://");
        };
    }

    private static Discovery store(Store store, String rest, StoreOptions options) {
        int slash = rest.indexOf('/');
        List<HostPort> servers =
                List.of((slash < 0 ? rest : rest.substring(0, slash)).split(",")).stream()
                        .map(each -> HostPort.parse(each, store.port))
                        .toList();
        String below = options.path().isEmpty() ? USUAL_PATH : options.path();
        String path = (slash < 0 ? "" : rest.substring(slash)) + "/" + below;
        return new InStore(
                store, servers, path.replaceAll("/+", "/").replaceAll("^/|/$", ""), options.tls());
    }

    private static BeltException.InvalidInput invalid(String message) {
        return new BeltException.InvalidInput(DiscoveryProblem.INVALID, message);
    }

    private static List<HostPort> engines(String pattern) {
        return NodePattern.expand(pattern).stream()
                .map(each -> HostPort.parse(each, ENGINE_PORT))
                .toList();
    }

    /// The engines as they are written down now, each once.
    ///
    /// @throws BeltException.InvalidInput if an entry is no address
    /// @throws BeltException.NotFound if there is no such file
    /// @throws BeltException.Unreachable if no server of the store answers
    default List<HostPort> read() throws InterruptedException {
        return switch (this) {
            case Listed(var engines) -> engines;
            case InFile(var file) -> read(file);
            case InStore in -> {
                var found = new LinkedHashSet<HostPort>();
                for (String value : values(in)) {
                    found.add(HostPort.parse(value, ENGINE_PORT));
                }
                yield List.copyOf(found);
            }
        };
    }

    private static List<HostPort> read(Path file) {
        var found = new LinkedHashSet<HostPort>();
        try {
            for (String line : TextFile.read(file).lines().toList()) {
                String entry = line.replaceFirst("#.*", "").strip();
                if (!entry.isEmpty()) {
                    found.addAll(engines(entry));
                }
            }
            return List.copyOf(found);
        } catch (IOException e) {
            throw new BeltException.NotFound(
                    DiscoveryProblem.UNREADABLE,
                    file + " cannot be read: " + FileFailure.reason(e),
                    e);
        }
    }

    private static List<String> values(InStore in) throws InterruptedException {
        var reasons = new ArrayList<String>();
        for (HostPort server : in.servers()) {
            try {
                Optional<List<String>> values =
                        switch (in.store()) {
                            case CONSUL -> new HttpStore(server, in.tls()).consul(in.path());
                            case ETCD -> new HttpStore(server, in.tls()).etcd(in.path());
                            case ZOOKEEPER -> ZooKeeper.values(server, in.path());
                        };
                return values.orElseThrow(() ->
                        new BeltException.NotFound(
                                DiscoveryProblem.UNREADABLE,
                                server + " has nothing at " + in.path()));
            } catch (IOException e) {
                reasons.add(server + " " + reason(e));
            }
        }
        throw new BeltException.Unreachable(
                        DiscoveryProblem.UNREADABLE, "no discovery server is responding")
                .withDetail(String.join("; ", reasons));
    }

    /// The JDK's HTTP client gives no text where nobody listens.
    private static String reason(IOException e) {
        return e instanceof ConnectException || e.getMessage() == null
                ? "is not responding"
                : e.getMessage();
    }
}
