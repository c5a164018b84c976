package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.ContainerSummary;
import belt.client.NodeSummary;
import belt.client.VolumeSummary;
import belt.core.BeltException;
import belt.core.ClusterPorts;
import belt.core.shell.PackageScripts;
import belt.model.LocalVolume;
import belt.operations.access.api.Apis;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Machine;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The source or the target of a move.
public record MoveNode(
        Apis apis, Reporter out, NodeSummary node, Machine machine, SshSession session) {

    String name() {
        return machine.name();
    }

    ClusterClient api() {
        return apis.of(machine);
    }

    /// The volume as the engine describes it.
    ///
    /// @throws BeltException.Refused if its data is not in the engine's directory
    Optional<VolumeSummary> findVolume(String volume) {
        Optional<VolumeSummary> found = api().volumes().find(volume);
        if (found.isPresent()
                && (!found.get().driver().equals("local") || !found.get().options().isEmpty())) {
            throw new BeltException.Refused(
                    VolumeProblem.CANNOT_MOVE,
                    "volume "
                            + volume
                            + " on "
                            + name()
                            + " has a custom driver or options: its data is not in the engine's data directory");
        }
        return found;
    }

    Optional<LocalVolume> findReported(String volume) {
        return api().disk().volumes().flatMap(report -> report.find(volume));
    }

    boolean hasFiles(String directory) throws InterruptedException {
        return !session.run(
                        RemoteCommand.of(
                                        List.of(
                                                "find",
                                                directory,
                                                "-mindepth",
                                                "1",
                                                "-print",
                                                "-quit"))
                                .root())
                .stdout()
                .isEmpty();
    }

    long freeBytes(String directory) throws InterruptedException {
        String[] blocks =
                session.require(
                                "read the free space",
                                RemoteCommand.of(List.of("stat", "-f", "-c", "%a %S", directory))
                                        .root())
                        .stdout()
                        .strip()
                        .split(" ", 2);
        return Long.parseLong(blocks[0]) * Long.parseLong(blocks[1]);
    }

    /// @throws BeltException.Conflict if a running container mounts the volume
    void requireUnused(String volume) {
        if (api().disk().volumes().filter(report -> report.volumes().isEmpty()).isPresent()) {
            return; // it may have no engine to ask
        }
        for (ContainerSummary container : api().volumes().containersWith(volume)) {
            if (container.active()) {
                throw new BeltException.Conflict(
                                VolumeProblem.IN_USE,
                                "container %s on %s uses volume %s without a claim"
                                        .formatted(container.name(), name(), volume))
                        .withRemedy(
                                "belt --host " + name() + " docker ps --filter volume=" + volume);
            }
        }
    }

    void installRsync() throws InterruptedException {
        if (session.run(RemoteCommand.of("command -v rsync").root()).ok()) {
            return;
        }
        String hasManager = PackageScripts.detectManager().text() + "[ -n \"$manager\" ]";
        if (!session.run(RemoteCommand.of(hasManager).root()).ok()) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "a move needs rsync on "
                                    + name()
                                    + ", which has no known package manager")
                    .withRemedy("belt ssh " + name());
        }
        out.say("installing rsync on " + name());
        session.require(
                "install rsync",
                RemoteCommand.of(PackageScripts.ensureProgram("rsync").text())
                        .root()
                        .allowing(Duration.ofMinutes(15)));
    }

    /// Offers directories to another node: directly if it can connect, otherwise through this machine.
    RsyncLink offer(List<String> directories, MoveNode target) throws InterruptedException {
        api().membership().stopServingBundle();
        List<String> addresses =
                Stream.of(node.address(), machine.network().publicAddress())
                        .filter(each -> !each.isEmpty())
                        .distinct()
                        .toList();
        boolean sameSite = machine.network().site().equals(target.machine().network().site());
        var endpoint =
                new DirectLink.Endpoint(
                        "", ClusterPorts.PROBES, sameSite ? addresses : addresses.reversed());
        return DirectLink.open(session, target.session(), directories, endpoint, out::detail)
                .orElseGet(() -> {
                    out.say(
                            target.name()
                                    + " cannot connect to "
                                    + name()
                                    + " on port "
                                    + endpoint.port()
                                    + ": the data goes through this machine");
                    return new RelayedLink(session, target.session(), directories);
                });
    }

    /// Creates one end of a move on an open SSH session.
    public interface Factory {
        MoveNode create(NodeSummary node, Machine machine, SshSession session);
    }
}
