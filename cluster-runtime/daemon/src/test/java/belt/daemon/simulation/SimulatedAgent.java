package belt.daemon.simulation;

import belt.agent.problem.AgentProblem;
import belt.agent.volume.ClaimReconciler;
import belt.api.VolumeMessage;
import belt.control.SteppedCluster;
import belt.control.volume.VolumeReports;
import belt.core.BeltException;
import belt.model.NodeId;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.TaskVolume;
import belt.model.backup.RepositoryRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the tasks of one node step by step, with the real reconciliation and verification of claims. Like the real agent, it holds a task
/// back while another one of its service runs.
final class SimulatedAgent {
    private record Container(String service, List<String> volumes) {}

    final NodeId id;
    final SimulatedDisk disk;

    /// Commits the pending transactions after a report.
    Runnable commit;

    /// Decides whether a download succeeds; null to leave that to chance.
    @Nullable BooleanSupplier downloads;

    private final SteppedCluster cluster;
    private final ClaimReconciler reconciler;
    private final Map<Long, Container> running = new TreeMap<>();

    SimulatedAgent(SteppedCluster cluster, NodeId id) {
        this.cluster = cluster;
        this.id = id;
        this.disk = new SimulatedDisk(this::uses);
        var reports = new VolumeReports(cluster.store, cluster.log);
        this.commit = cluster.log::commitAll;
        this.reconciler =
                new ClaimReconciler(
                        id,
                        disk,
                        (held, results) -> {
                            var reply =
                                    reports.receive(
                                            id, new VolumeMessage.VolumeReport(0, held, results));
                            commit.run();
                            if (reply.isCompletedExceptionally()) {
                                throw new BeltException.Unreachable(
                                        AgentProblem.LEADER_AWAY, "no reply");
                            }
                            return reply.join();
                        });
    }

    boolean connected() {
        return cluster.alive.contains(id);
    }

    boolean uses(String volume) {
        return running.values().stream().anyMatch(each -> each.volumes().contains(volume));
    }

    void losePower() {
        running.clear();
    }

    void sync() throws InterruptedException {
        reconciler.reconcile();
    }

    /// @param ready decides whether a task's start or stop completes in this step
    /// @param opened is told each volume that a starting task opens
    void step(BooleanSupplier ready, Consumer<String> opened) throws InterruptedException {
        List<Task> tasks =
                cluster.store.read(view ->
                        view.tasksOn(id).stream()
                                .filter(task -> task.number() != 0 && !task.state().terminal())
                                .sorted(Comparator.comparingLong(Task::number))
                                .toList());
        running.keySet()
                .removeIf(number ->
                        tasks.stream().noneMatch(task -> task.number() == number)
                                && ready.getAsBoolean());
        for (Task task : tasks) {
            if (!ready.getAsBoolean()) {
                continue;
            }
            if (cluster.store
                    .read(view -> view.resource(RepositoryRequest.KIND, task.serviceId().value()))
                    .isPresent()) {
                fetch(task, Objects.requireNonNullElse(downloads, ready).getAsBoolean());
            } else if (task.desired().after(TaskState.RUNNING)) {
                running.remove(task.number());
                cluster.end(task, TaskState.SHUTDOWN);
            } else if (task.state() == TaskState.RUNNING) {
                if (!running.containsKey(task.number())) {
                    cluster.end(task, TaskState.FAILED);
                }
            } else if (task.desired() == TaskState.RUNNING) {
                start(task, opened);
            }
        }
    }

    /// The id of a snapshot is its content.
    private void fetch(Task task, boolean succeeds) {
        cluster.store
                .read(view -> view.find(RepositoryRequest.KIND, task.serviceId().value()))
                .filter(_ -> succeeds)
                .ifPresent(request ->
                        request.fetches()
                                .forEach(each ->
                                        disk.stage(
                                                each.identity(),
                                                Long.parseLong(each.snapshot().id()))));
        cluster.end(task, succeeds ? TaskState.COMPLETE : TaskState.FAILED);
    }

    private void start(Task task, Consumer<String> opened) throws InterruptedException {
        ServiceSpec spec =
                cluster.store
                        .read(view -> view.spec(task.serviceId(), task.specVersion()))
                        .orElse(null);
        if (spec == null
                || running.values().stream().anyMatch(each -> each.service().equals(spec.name()))) {
            return;
        }
        List<TaskVolume> volumes = new ServiceVolumes(spec).inSlot(task.slot());
        List<String> names = volumes.stream().map(TaskVolume::name).toList();
        try {
            reconciler.reconcile().verify(volumes);
            names.forEach(disk::mount);
            reconciler.reconcile().verify(volumes);
        } catch (BeltException.Unreachable _) {
            return;
        } catch (BeltException.Refused _) {
            cluster.end(task, TaskState.REJECTED);
            return;
        }
        running.put(task.number(), new Container(spec.name(), names));
        names.forEach(opened);
        cluster.end(task, TaskState.RUNNING);
    }
}
