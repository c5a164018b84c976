package belt.agent.network;

import belt.api.NetworkMessage.Endpoint;
import belt.core.AtomicFile;
import belt.core.FileFailure;
import belt.linux.NetNamespace;
import belt.net.Cidr;
import belt.overlay.names.ResolverFile;
import belt.overlay.names.Upstreams;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The name servers of tasks' specs, or the node's if the spec has none. They are saved, because a new beltd answers queries before it has
/// adopted its tasks.
final class TaskResolvers implements Upstreams {
    private static final Logger LOG = LoggerFactory.getLogger(TaskResolvers.class);

    /// In place of a network's id: a container may query the gateway of any of its networks except ingress.
    static final String CONTAINER = "container";

    private record Settings(String network, List<InetAddress> servers) {}

    /// A container can send a query before the engine has reported its start.
    private static final long START_SECONDS = 3;

    private final Map<String, CompletableFuture<Optional<NetNamespace>>> namespaces =
            new ConcurrentHashMap<>();
    private final Path file;
    private final Map<String, Settings> tasks = new ConcurrentHashMap<>();

    /// @param file a line for each task: its id, the network that it queries, and its name servers
    TaskResolvers(Path file) {
        this.file = file;
    }

    /// @param network the id of the network whose gateway the task queries, or {@link #CONTAINER}
    /// @return whether anything changed
    boolean put(String endpoint, String network, List<String> addresses) {
        var settings =
                new Settings(
                        network,
                        addresses.stream()
                                .filter(address ->
                                        !address.contains("/") && Cidr.find(address).isPresent())
                                .map(InetAddress::ofLiteral)
                                .toList());
        if (!addresses.isEmpty() && network.equals(CONTAINER)) {
            namespaces.putIfAbsent(endpoint, new CompletableFuture<>());
        }
        return !settings.equals(tasks.put(endpoint, settings));
    }

    void forget(String endpoint) {
        namespaces.remove(endpoint);
        tasks.remove(endpoint);
    }

    void started(String endpoint, long pid) {
        var namespace = namespaces.get(endpoint);
        if (namespace != null) {
            namespace.complete(Optional.of(NetNamespace.of(pid)));
        }
    }

    @Override
    public Optional<NetNamespace> findNamespace(String endpoint) {
        var namespace = namespaces.get(endpoint);
        return namespace == null
                ? Optional.empty()
                : namespace
                        .copy()
                        .completeOnTimeout(Optional.empty(), START_SECONDS, TimeUnit.SECONDS)
                        .join();
    }

    /// Whether a local endpoint needs a name server on its network. The proxy joins a network of every routed service, but queries only one.
    boolean queries(Endpoint endpoint, boolean ingress) {
        Settings own = tasks.get(endpoint.key().id());
        if (own == null) {
            return endpoint.service() == null && !ingress; // a standalone container
        }
        return own.network().equals(CONTAINER)
                ? !ingress
                : own.network().equals(endpoint.key().network());
    }

    @Override
    public List<InetAddress> of(String endpoint) {
        Settings own = tasks.get(endpoint);
        return own == null || own.servers().isEmpty()
                ? ResolverFile.HOST.of(endpoint)
                : own.servers();
    }

    /// Restores the settings of these endpoints.
    void load(Set<String> endpoints) {
        try {
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                List<String> words = List.of(line.split(" "));
                if (words.size() >= 2 && endpoints.contains(words.getFirst())) {
                    put(words.getFirst(), words.get(1), words.subList(2, words.size()));
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot use {}: {}", file, FileFailure.reason(e));
        }
    }

    void save() {
        var text = new StringBuilder();
        tasks.forEach((task, settings) -> {
            text.append(task).append(' ').append(settings.network());
            settings.servers().forEach(server -> text.append(' ').append(server.getHostAddress()));
            text.append('\n');
        });
        try {
            if (text.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                AtomicFile.of(file).withoutSync().write(text.toString());
            }
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, FileFailure.reason(e));
        }
    }
}
