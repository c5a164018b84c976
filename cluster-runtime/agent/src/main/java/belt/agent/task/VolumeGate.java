package belt.agent.task;

import belt.agent.problem.AgentProblem;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.Mount;
import belt.model.ServiceVolumes;
import belt.model.TaskId;
import belt.model.TaskVolume;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets a task start only on the right copies of its volumes, and only after the task that it replaces has closed them. There is no timeout.
/// Rejects a task whose claimed volume a container outside its project is writing.
final class VolumeGate {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeGate.class);
    private static final Duration POLL = Duration.ofMillis(200);

    private final VolumeCheck check;
    private final Executor executor;
    private final Supplier<List<TaskRunner>> runners;

    /// Makes the check for other writers and the change to STARTING one step. Taken before the locks of the table and the runners.
    private final ReentrantLock admission = new ReentrantLock();

    VolumeGate(VolumeCheck check, Executor executor, Supplier<List<TaskRunner>> runners) {
        this.check = check;
        this.executor = executor;
        this.runners = runners;
    }

    /// To be called before the container is created, because the engine then creates a missing volume and fills it from the image.
    void verify(TaskWork work) throws InterruptedException {
        List<TaskVolume> volumes = work.volumes();
        if (!volumes.isEmpty()) {
            Request request = Request.of(work, check.verify(volumes));
            check.verifyDirectories(work.spec());
            requireNoForeignWriter(request, listWriters(request));
        }
    }

    /// Waits until no earlier task uses the container that this one continues.
    void awaitContainer(TaskWork work) throws InterruptedException {
        String container = work.task().container();
        while (!container.isEmpty()
                && runners.get().stream()
                        .anyMatch(other ->
                                !other.id().equals(work.id())
                                        && other.work().slotName().equals(work.slotName())
                                        && !other.status().state().terminal()
                                        && (other.isStopping()
                                                || other.status()
                                                        .containerId()
                                                        .equals(container)))) {
            Deadline.in(POLL).pause(POLL);
        }
    }

    /// Waits until the task may start.
    ///
    /// @param starting changes the task's state to STARTING
    void admit(TaskWork work, Runnable starting) throws InterruptedException {
        List<TaskVolume> volumes = work.volumes();
        if (volumes.isEmpty()) {
            starting.run();
            return;
        }
        while (true) {
            Request wanted = Request.of(work, check.verify(volumes));
            check.verifyDirectories(work.spec());
            if (!hasLeftover(wanted) && tryAdmit(wanted, starting)) {
                return;
            }
            LOG.info("task {} waits for an earlier task to close its volumes", work.name());
            do {
                Deadline.in(POLL).pause(POLL);
            } while (hasPredecessor(wanted) || hasLeftover(wanted));
        }
    }

    void started(TaskWork work) {
        if (work.spec().task().container().mounts().stream().anyMatch(Mount::mayHoldData)) {
            check.changed();
        }
    }

    /// A task and the volumes that it must not share with a predecessor.
    private record Request(TaskWork work, List<String> claimed, List<String> unclaimed) {
        static Request of(TaskWork work, Set<String> stored) {
            Map<Boolean, List<String>> byClaim =
                    work.volumes().stream()
                            .filter(TaskVolume::isExclusive)
                            .collect(
                                    Collectors.partitioningBy(
                                            each ->
                                                    each.requestsClaim()
                                                            || stored.contains(each.name()),
                                            Collectors.mapping(
                                                    TaskVolume::name, Collectors.toList())));
            return new Request(
                    work,
                    byClaim.getOrDefault(true, List.of()),
                    byClaim.getOrDefault(false, List.of()));
        }
    }

    private boolean tryAdmit(Request request, Runnable starting) throws InterruptedException {
        VolumeWriters containers = listWriters(request);
        admission.lockInterruptibly();
        try {
            if (hasPredecessor(request)) {
                return false;
            }
            requireNoForeignWriter(request, containers);
            starting.run();
            return true;
        } finally {
            admission.unlock();
        }
    }

    private VolumeWriters listWriters(Request request) throws InterruptedException {
        return request.claimed().isEmpty() ? VolumeWriters.NONE : check.writers();
    }

    private void requireNoForeignWriter(Request request, VolumeWriters containers) {
        if (request.claimed().isEmpty()) {
            return;
        }
        TaskWork work = request.work();
        var service = new ServiceVolumes(work.spec());
        // After a restart of beltd, a task that was waiting for its health check is admitted again.
        boolean started =
                containers.running().stream()
                        .anyMatch(each -> each.container().equals(work.name()));
        for (VolumeWriter writer :
                withTasks(containers).foreignTo(service, request.claimed()::contains)) {
            String problem = writer.describe(work.node().hostname());
            if (!started && !containers.sharedBefore(service, writer)) {
                throw new BeltException.Refused(
                        AgentProblem.FOREIGN_WRITER,
                        problem
                                + "; stop it, or see belt help "
                                + AgentProblem.FOREIGN_WRITER.id());
            }
            LOG.warn("task {} continues to share its data: {}", work.name(), problem);
        }
    }

    /// For this node's tasks, their state counts instead of the engine's: one that was just admitted is not running yet, and one that is
    /// being stopped is waited for.
    private VolumeWriters withTasks(VolumeWriters containers) {
        var running = new ArrayList<>(containers.running());
        for (TaskRunner runner : runners.get()) {
            TaskWork other = runner.work();
            var service = new ServiceVolumes(other.spec());
            boolean stopping = runner.isStopping();
            running.removeIf(each ->
                    each.container().equals(other.name())
                            && (stopping || service.allowsOverlap(each.source())));
            if (runner.mayBeRunning() && !stopping) {
                other.volumes().stream()
                        .filter(each -> each.isExclusive() && service.writes(each.name()))
                        .forEach(each ->
                                running.add(
                                        VolumeWriter.of(each.name(), other.name(), other.spec())));
            }
        }
        return new VolumeWriters(running, containers.preexisting());
    }

    /// Slots are compared by name, so that a service that was removed and created again waits too. For a claimed volume any writer that is
    /// being stopped counts, because its service may have been renamed.
    private boolean hasPredecessor(Request request) {
        TaskWork work = request.work();
        for (TaskRunner runner : runners.get()) {
            TaskWork other = runner.work();
            if (other.id().equals(work.id()) || !runner.mayBeRunning()) {
                continue;
            }
            boolean sameSlot = other.slotName().equals(work.slotName());
            if (writesAny(other, request.claimed())) {
                if (sameSlot && other.task().specVersion() < work.task().specVersion()) {
                    runner.shutDown(); // a start-first update would wait for the new task
                }
                if (sameSlot
                        || (runner.isStopping()
                                && other.spec().task().runtime() == work.spec().task().runtime())) {
                    return true;
                }
            } else if (sameSlot && runner.isStopping() && writesAny(other, request.unclaimed())) {
                return true;
            }
        }
        return false;
    }

    private static boolean writesAny(TaskWork work, List<String> names) {
        return work.volumes().stream()
                .anyMatch(each -> each.writable() && names.contains(each.name()));
    }

    /// The engine has the last word: a container can outlive its task if stopping it failed, or if the agent's journal was lost.
    private boolean hasLeftover(Request request) throws InterruptedException {
        if (request.claimed().isEmpty()) {
            return false;
        }
        for (TaskId id : executor.runningInSlot(request.work(), request.claimed())) {
            Optional<TaskRunner> runner =
                    runners.get().stream().filter(each -> each.id().equals(id)).findFirst();
            if (runner.isPresent() && !runner.get().status().state().terminal()) {
                continue;
            }
            Optional<Controller> controller = runner.flatMap(TaskRunner::controller);
            if (controller.isPresent()) {
                controller.get().stop();
            }
            return true;
        }
        return false;
    }
}
