package belt.agent.container;

import belt.agent.problem.AgentProblem;
import belt.agent.task.ResolvConf;
import belt.agent.task.TaskTemplate;
import belt.agent.task.TaskWork;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.engine.EngineNetworks;
import belt.model.ContainerSpec;
import belt.model.Mount;
import belt.model.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The `/etc/hosts` and `/etc/resolv.conf` that replace the engine's in a container on `ingress` and another network. The engine treats
/// `ingress` as an ordinary network, and would resolve names to addresses there, which no task can reach. Containers of Compose projects
/// and those that are only on internal networks also get these files; see {@link IngressBypass#find}.
record NameFiles(Path directory, TaskId task) {
    private static final Logger LOG = LoggerFactory.getLogger(NameFiles.class);
    private static final List<String> NAMES = List.of("hosts", "resolv.conf");
    private static final String HOST_GATEWAY = "host-gateway";
    private static final int SHORT_ID = 12;

    /// Files that the service mounts itself are left out.
    List<Mount> mounts(ContainerSpec spec, List<Mount> others) {
        return NAMES.stream()
                .map(name ->
                        Mount.of("bind", file(name).toString(), "/etc/" + name, spec.readOnly()))
                .filter(mount ->
                        Stream.concat(spec.mounts().stream(), others.stream())
                                .noneMatch(other -> other.target().equals(mount.target())))
                .toList();
    }

    /// @param container its id, which is the default host name; empty before it is created
    void write(TaskWork work, String container, IngressBypass addresses, EngineNetworks engine)
            throws InterruptedException {
        ContainerSpec spec = new TaskTemplate(work).filledSpec();
        var hosts =
                new StringBuilder(
                        "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n");
        for (String entry : spec.hosts()) {
            String line =
                    entry.startsWith(HOST_GATEWAY + " ")
                            ? engine.hostGateway() + entry.substring(HOST_GATEWAY.length())
                            : entry;
            hosts.append(line.strip().replaceAll("\\s+", "\t")).append('\n');
        }
        String name =
                spec.hostname().isEmpty()
                        ? container.substring(0, Math.min(SHORT_ID, container.length()))
                        : spec.hostname();
        String full = spec.domainname().isEmpty() ? name : name + "." + spec.domainname();
        String names =
                full.contains(".") ? full + " " + full.substring(0, full.indexOf('.')) : full;
        addresses
                .own()
                .forEach(address -> hosts.append(address).append('\t').append(names).append('\n'));
        write("hosts", hosts.toString());
        write("resolv.conf", ResolvConf.of(work, addresses.nameServer()));
    }

    private void write(String name, String text) {
        try {
            Files.createDirectories(directory);
            Files.setPosixFilePermissions(
                    Files.writeString(file(name), text),
                    PosixFilePermissions.fromString("rw-r--r--"));
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    AgentProblem.NO_NETWORK,
                    "cannot write " + file(name) + ": " + FileFailure.reason(e),
                    e);
        }
    }

    private Path file(String name) {
        return directory.resolve(task.value() + "." + name);
    }

    void delete() {
        try {
            for (String name : NAMES) {
                Files.deleteIfExists(file(name));
            }
        } catch (IOException e) {
            LOG.warn("removing the name files of task {} failed: {}", task, e.getMessage());
        }
    }
}
