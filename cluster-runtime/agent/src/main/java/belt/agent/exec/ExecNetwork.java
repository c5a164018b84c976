package belt.agent.exec;

import belt.agent.task.TaskWork;
import belt.model.PublishMode;
import belt.overlay.kernel.TaskNetworks;
import belt.overlay.kernel.TaskNetworks.HostPort;
import belt.overlay.kernel.TaskNetworks.Joined;
import belt.overlay.kernel.TaskNetworks.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The network of a process: a namespace of its own if its task has addresses on the cluster's networks, else the
/// node's.
///
/// @param networks null if processes always use the node's network
/// @param ports for those that do
record ExecNetwork(@Nullable TaskNetworks networks, ProcessPorts ports) {
    private static final Logger LOG = LoggerFactory.getLogger(ExecNetwork.class);
    private static final Path HOST_RESOLVER = Path.of("/etc/resolv.conf");

    boolean isOwn(TaskWork work) {
        return networks != null && !work.task().attachments().isEmpty();
    }

    void takeNameServers(TaskWork work) {
        if (networks != null && isOwn(work)) {
            networks.nameServers(
                    work.id().value(), work.spec().task().container().dns().nameservers());
        }
    }

    /// Chooses the task's ports on the node.
    ExecPorts choosePorts(TaskWork work) {
        return isOwn(work) ? ExecPorts.chooseOnNode(work) : ExecPorts.choose(work, ports);
    }

    /// The ports on which the process has to listen.
    ExecPorts listeningPorts(TaskWork work, ExecPorts onNode) {
        return isOwn(work) ? ExecPorts.inside(work) : onNode;
    }

    /// Creates the task's network namespace; empty if it needs none.
    Optional<Joined> join(TaskWork work, ExecPorts onNode) throws InterruptedException {
        if (networks == null || !isOwn(work)) {
            return Optional.empty();
        }
        List<HostPort> forwarded =
                onNode.ports().stream()
                        .filter(port -> port.mode() == PublishMode.HOST)
                        .map(port -> new HostPort(port.protocol(), port.published(), port.target()))
                        .toList();
        return Optional.of(
                networks.join(new Place(work.id().value(), work.task().attachments(), forwarded)));
    }

    /// The process's `/etc/resolv.conf`.
    static String resolverFile(TaskWork work, String nameServer) {
        var dns = work.spec().task().container().dns();
        var text = new StringBuilder("nameserver ").append(nameServer).append('\n');
        List<String> search = dns.search().isEmpty() ? searchOfHost() : dns.search();
        if (!search.isEmpty()) {
            text.append("search ").append(String.join(" ", search)).append('\n');
        }
        // as in containers: short names are resolved in the cluster
        List<String> options = dns.options().isEmpty() ? List.of("ndots:0") : dns.options();
        return text.append("options ").append(String.join(" ", options)).append('\n').toString();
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

    /// Removes a task's namespace, if it has one.
    void leave(String task) throws InterruptedException {
        if (networks != null) {
            networks.leave(task);
        }
    }
}
