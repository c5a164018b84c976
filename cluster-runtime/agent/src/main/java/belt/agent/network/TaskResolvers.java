package belt.agent.network;

import belt.core.AtomicFile;
import belt.core.FileFailure;
import belt.net.Cidr;
import belt.overlay.names.ResolverFile;
import belt.overlay.names.Upstreams;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The name servers of tasks' specs, or the node's if the spec has none. They are saved, because a new beltd answers queries before it has
/// adopted its tasks.
final class TaskResolvers implements Upstreams {
    private static final Logger LOG = LoggerFactory.getLogger(TaskResolvers.class);
    private static final String PROCESS = "process";

    private record Settings(boolean process, List<InetAddress> servers) {}

    private final Path file;
    private final Map<String, Settings> tasks = new ConcurrentHashMap<>();

    /// @param file a line for each task: its id, `process` or `container`, and its name servers
    TaskResolvers(Path file) {
        this.file = file;
    }

    /// @return whether anything changed
    boolean put(String endpoint, boolean process, List<String> addresses) {
        var settings =
                new Settings(
                        process,
                        addresses.stream()
                                .filter(address ->
                                        !address.contains("/") && Cidr.find(address).isPresent())
                                .map(InetAddress::ofLiteral)
                                .toList());
        return (process || !settings.servers().isEmpty())
                && !settings.equals(tasks.put(endpoint, settings));
    }

    void forget(String endpoint) {
        tasks.remove(endpoint);
    }

    boolean isProcess(String endpoint) {
        Settings own = tasks.get(endpoint);
        return own != null && own.process();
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
                    put(
                            words.getFirst(),
                            words.get(1).equals(PROCESS),
                            words.subList(2, words.size()));
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot use {}: {}", file, FileFailure.reason(e));
        }
    }

    void save() {
        var text = new StringBuilder();
        tasks.forEach((task, settings) -> {
            text.append(task).append(' ').append(settings.process() ? PROCESS : "container");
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
