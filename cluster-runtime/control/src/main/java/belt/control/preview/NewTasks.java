package belt.control.preview;

import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.UpdateOrder;
import belt.model.placement.Requirements;
import belt.model.preview.Finding;
import belt.store.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Gives changed services the tasks that the orchestrator would, and names those for which the scheduler finds no node.
final class NewTasks {
    /// Bounds the work of one preview. A service's further tasks are assumed to fare like the last one that was tried.
    private static final int MAX_TRIED = 20_000;

    /// @param count how many new tasks the service gets, of which only some may be tried
    private record Started(Service service, long count, List<TaskId> tried) {}

    private final ClusterCopy copy;
    private final View view;
    private final Map<String, ServiceSpec> before;
    private long left = MAX_TRIED;

    /// @param before the services of the real cluster, by name
    NewTasks(ClusterCopy copy, Map<String, ServiceSpec> before) {
        this.copy = copy;
        this.view = copy.view();
        this.before = before;
    }

    /// Jobs come first, and leave their room to the others. One task stands for all of a job.
    List<Finding> place(List<Service> deployed) {
        List<Started> jobs =
                deployed.stream()
                        .filter(each -> runsNow(each.spec()) && each.spec().job())
                        .filter(job -> !job.spec().mode().isPerNode())
                        .map(job -> new Started(job, 1, List.of(copy.addTask(job, 0, null))))
                        .toList();
        var findings = new ArrayList<>(schedule(jobs));
        jobs.forEach(job -> copy.stop(copy.liveTasks(job.service())));
        findings.addAll(
                schedule(
                        deployed.stream()
                                .filter(each -> !each.spec().job())
                                .map(this::start)
                                .toList()));
        return findings;
    }

    private static boolean runsNow(ServiceSpec spec) {
        return !spec.stopped() && spec.schedule().isEmpty();
    }

    private Started start(Service service) {
        ServiceSpec spec = service.spec();
        ServiceSpec old = before.get(spec.name());
        boolean replaces = old == null || old.stopped() || !old.task().equals(spec.task());
        long wanted = runsNow(spec) ? spec.replicas() : 0;
        if (ClusterCopy.isPlain(spec)) {
            // The copy may lack its tasks, but where one fits, all do.
            long count = wanted - (old == null || replaces ? 0 : old.replicas());
            return new Started(
                    service,
                    count,
                    count > 0 && spec.replicated()
                            ? List.of(copy.addTask(service, 1, null))
                            : List.of());
        }
        List<Task> live =
                copy.liveTasks(service).stream()
                        .sorted(Comparator.comparingLong(Task::slot))
                        .toList();
        if (spec.global()) {
            return replaces ? startEverywhere(service, live) : new Started(service, 0, List.of());
        }
        int kept = replaces ? 0 : (int) Math.min(live.size(), wanted);
        copy.stop(live.subList(kept, live.size()));
        Set<Long> slots = live.stream().limit(kept).map(Task::slot).collect(Collectors.toSet());
        return new Started(
                service,
                wanted - kept,
                LongStream.iterate(1, slot -> slot + 1)
                        .filter(slot -> !slots.contains(slot))
                        .limit(take(wanted - kept))
                        .mapToObj(slot -> copy.addTask(service, slot, null))
                        .toList());
    }

    private Started startEverywhere(Service service, List<Task> live) {
        copy.stop(live);
        var requirements = Requirements.of(service.spec());
        List<TaskId> tried =
                copy.usableNodes().stream()
                        .filter(node ->
                                runsNow(service.spec())
                                        && requirements.permits(copy.candidate(node)))
                        .limit(Math.max(1, left))
                        .map(node -> copy.addTask(service, 0, node.id()))
                        .toList();
        return new Started(service, take(tried.size()), tried);
    }

    private boolean interrupts(ServiceSpec spec) {
        ServiceSpec old = before.get(spec.name());
        return old != null
                && runsNow(old)
                && !old.job()
                && (old.global() || old.replicas() > 0)
                && !old.task().equals(spec.task())
                && (spec.update() == null
                        || spec.update().orderOrDefault() == UpdateOrder.STOP_FIRST);
    }

    private long take(long tasks) {
        long taken = Math.min(tasks, Math.max(1, left));
        left -= taken;
        return taken;
    }

    private List<Finding> schedule(List<Started> all) {
        var _ = copy.scheduler().run();
        var findings = new ArrayList<Finding>();
        for (Started each : all) {
            List<Task> pending =
                    each.tried().stream()
                            .flatMap(id -> view.task(id).stream())
                            .filter(task -> task.number() == 0)
                            .toList();
            if (!pending.isEmpty()) {
                long count = pending.size() + each.count() - each.tried().size();
                findings.add(
                        Finding.warning(
                                "%d %s of service %s would stay pending: %s%s"
                                        .formatted(
                                                count,
                                                count == 1 ? "task" : "tasks",
                                                each.service().spec().name(),
                                                pending.getFirst().status().error(),
                                                interrupts(each.service().spec())
                                                        ? "; the update stops a current task before it tries the new one"
                                                        : "")));
            }
        }
        return findings;
    }
}
