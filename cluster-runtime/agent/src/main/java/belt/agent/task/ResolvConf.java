package belt.agent.task;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The `/etc/resolv.conf` of a task that uses a network's name server directly.
public final class ResolvConf {
    private static final Logger LOG = LoggerFactory.getLogger(ResolvConf.class);
    private static final Path HOST_RESOLVER = Path.of("/etc/resolv.conf");

    private ResolvConf() {}

    public static String of(TaskWork work, String nameServer) {
        var dns = work.spec().task().container().dns();
        var text = new StringBuilder("nameserver ").append(nameServer).append('\n');
        List<String> search = dns.search().isEmpty() ? searchOfHost() : dns.search();
        if (!search.isEmpty()) {
            text.append("search ").append(String.join(" ", search)).append('\n');
        }
        return text.append("options ").append(options(dns.options())).append('\n').toString();
    }

    /// Like the engine, adds `ndots:0` unless it is set, so that names of the cluster come before the search domains.
    static String options(List<String> given) {
        var options = new ArrayList<>(given);
        if (given.stream().noneMatch(option -> option.startsWith("ndots:"))) {
            options.add("ndots:0");
        }
        return String.join(" ", options);
    }

    private static List<String> searchOfHost() {
        try {
            return Files.readAllLines(HOST_RESOLVER).stream()
                    .filter(line -> line.startsWith("search "))
                    .map(line -> line.substring("search ".length()).strip())
                    .toList();
        } catch (IOException e) {
            LOG.debug("cannot read {}", HOST_RESOLVER, e);
            return List.of();
        }
    }
}
