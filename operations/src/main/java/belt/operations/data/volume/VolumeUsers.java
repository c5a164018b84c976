package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.ContainerSummary;
import belt.client.NodeSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Deadline;
import belt.model.NodeState;
import belt.model.TaskState;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.provider.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the tasks and containers that use volumes.
public record VolumeUsers(Apis apis, Polling polling) {

    /// Waits until the tasks of a held volume have stopped, for their stop grace period plus the timeout. Tasks on a node that is down only
    /// need to have been told to stop.
    void awaitStopped(ClaimedVolume volume) throws InterruptedException {
        Deadline grace =
                Deadline.in(
                        volume.services().stream()
                                .flatMap(each ->
                                        Stream.ofNullable(
                                                each.spec().container().stopGracePeriod()))
                                .max(Duration::compareTo)
                                .orElse(Duration.ZERO));
        while (true) {
            boolean lastRound = grace.passed();
            try {
                polling.require(
                        "the tasks of volume " + volume.name() + " have stopped",
                        CoreProblem.DEADLINE,
                        () -> haveStopped(volume));
                return;
            } catch (BeltException.StillRunning e) {
                if (lastRound) {
                    throw e;
                }
            }
        }
    }

    private boolean haveStopped(ClaimedVolume volume) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        NodeSummary node = manager.nodes().require(volume.claim().nodeId());
        List<TaskSummary> tasks =
                manager.tasks().list(Map.of("node", List.of(node.id()))).stream()
                        .filter(task -> uses(task, volume))
                        .toList();
        if (node.state() == NodeState.DOWN) {
            return tasks.stream()
                    .allMatch(task ->
                            Set.of(TaskState.SHUTDOWN, TaskState.REMOVE).contains(task.desired()));
        }
        if (!tasks.isEmpty()) {
            return false;
        }
        Machine machine = apis.requireMachine(node);
        List<ContainerSummary> containers = running(machine, volume.name());
        for (ContainerSummary container : containers) {
            String service = container.serviceId();
            if (volume.services().stream().noneMatch(each -> each.id().equals(service))) {
                throw inUse(machine, volume.name(), container);
            }
        }
        return containers.isEmpty();
    }

    private static boolean uses(TaskSummary task, ClaimedVolume volume) {
        return !task.state().terminal()
                && volume.services().stream()
                        .anyMatch(service ->
                                service.id().equals(task.serviceId())
                                        && ClaimedVolume.usedBy(service, task.slot())
                                                .contains(volume.name()));
    }

    /// @throws BeltException.Conflict if a running container on the machine mounts the volume
    void requireNone(Machine machine, String volume) {
        List<ContainerSummary> containers = running(machine, volume);
        if (!containers.isEmpty()) {
            throw inUse(machine, volume, containers.getFirst());
        }
    }

    private List<ContainerSummary> running(Machine machine, String volume) {
        if (apis.of(machine)
                .disk()
                .volumes()
                .filter(report -> report.volumes().isEmpty())
                .isPresent()) {
            return List.of(); // it may have no engine to ask
        }
        return apis.of(machine).volumes().containersWith(volume).stream()
                .filter(ContainerSummary::active)
                .toList();
    }

    private static BeltException inUse(Machine machine, String volume, ContainerSummary container) {
        String name = container.name();
        return new BeltException.Conflict(
                        VolumeProblem.IN_USE,
                        "container "
                                + name
                                + " on "
                                + machine.name()
                                + " uses volume "
                                + volume
                                + " without a claim")
                .withRemedy(
                        "belt --host " + machine.name() + " docker ps --filter volume=" + volume);
    }
}
