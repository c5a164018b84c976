package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.ContainerSummary;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.VolumeSummary;
import belt.core.BeltException;
import belt.core.ClusterPorts;
import belt.core.shell.PackageScripts;
import belt.model.LocalVolume;
import belt.model.NodeState;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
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
        Apis apis,
        Polling polling,
        Reporter out,
        NodeSummary node,
        Machine machine,
        SshSession session) {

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

    /// Waits, at most for the timeout, for the containers that have outlived the tasks of a held volume.
    void awaitTaskContainers(ClaimedVolume volume) throws InterruptedException {
        List<String> services = volume.services().stream().map(ServiceSummary::id).toList();
        boolean _ =
                polling.until(() ->
                        users(volume.name()).stream()
                                        .noneMatch(each -> services.contains(each.serviceId()))
                                || !isStopping(volume.name()));
    }

    /// A node that has lost contact with the leader does not stop its tasks, and they start again if the handover fails.
    private boolean isStopping(String volume) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        return manager.nodes().require(node.id()).state() != NodeState.DOWN
                && manager.volumes().claims().stream()
                        .anyMatch(claim -> claim.volume().equals(volume) && claim.moving());
    }

    /// @throws BeltException.Conflict if a running container mounts the volume
    void requireUnused(String volume) {
        List<ContainerSummary> users = users(volume);
        if (!users.isEmpty()) {
            throw new BeltException.Conflict(
                            VolumeProblem.IN_USE,
                            "container %s on %s uses volume %s without a claim"
                                    .formatted(users.getFirst().name(), name(), volume))
                    .withRemedy("belt --host " + name() + " docker ps --filter volume=" + volume);
        }
    }

    private List<ContainerSummary> users(String volume) {
        if (api().disk().volumes().filter(report -> report.volumes().isEmpty()).isPresent()) {
            return List.of(); // it may have no engine to ask
        }
        return api().volumes().containersWith(volume).stream()
                .filter(ContainerSummary::active)
                .toList();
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
