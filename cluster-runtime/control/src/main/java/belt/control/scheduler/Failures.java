package belt.control.scheduler;

import belt.model.Mount;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.health.ServiceFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Where the tasks of one spec have failed (swarm-semantics §3.3). It outlives those tasks, because a service with one replica has
/// none between two attempts. Nodes are identified by their index in the {@link NodeTable}.
final class Failures {
    static final Duration WINDOW = Duration.ofMinutes(5);

    private static final int THRESHOLD = 5;

    /// The failed starts after which a single replica without data tries another node: before a waiting deployment gives up.
    private static final int EARLY_THRESHOLD = ServiceFacts.LOOP_FAILURES - 1;

    /// Counts are halved at this value, so that failing nodes keep taking turns however long they have failed.
    private static final int MAX_FAILED_STARTS = 40;

    private final boolean keepsData;
    private final boolean single;
    private final Duration restartDelay;

    /// Failures of tasks that were running. Each counts for {@link #WINDOW}.
    private final Map<Integer, Deque<Instant>> crashes = new HashMap<>();

    /// Consecutive failures to start. They count for as long as attempts keep failing, since one image pull can outlast any window.
    private final Map<Integer, Integer> failedStarts = new HashMap<>();

    /// Where a single replica may have written data.
    private final Set<Integer> dataNodes = new HashSet<>();

    private Instant failedStartsExpire = Instant.MIN;
    private Instant allExpire = Instant.MIN;

    Failures(ServiceSpec spec) {
        keepsData = spec.container().mounts().stream().anyMatch(Mount::holdsLocalData);
        single = spec.replicas() == 1;
        restartDelay = spec.task().restart().delayOrDefault();
    }

    static boolean isFailure(Task task) {
        return task.state() == TaskState.FAILED || task.state() == TaskState.REJECTED;
    }

    void started(int node) {
        if (!failedStarts.isEmpty()) {
            failedStarts.remove(node);
        }
        if (keepsData && single) {
            dataNodes.add(node);
        }
    }

    /// @param wasRunning whether the task failed after it had started
    void add(int node, Task task, boolean wasRunning, Instant at) {
        allExpire = at.plus(WINDOW).plus(restartDelay);
        if (keepsData && (task.state() == TaskState.FAILED || dataNodes.contains(node))) {
            // On another node the task would look healthy, but without its data.
            started(node);
        } else if (wasRunning) {
            crashes.computeIfAbsent(node, _ -> new ArrayDeque<>()).add(at);
        } else {
            if (task.meta().createdAt().isAfter(failedStartsExpire)) {
                failedStarts.clear();
            }
            failedStartsExpire = allExpire;
            if (failedStarts.merge(node, 1, Integer::sum) >= MAX_FAILED_STARTS) {
                failedStarts.replaceAll((_, count) -> Math.min(count, (count + THRESHOLD) / 2));
            }
        }
    }

    void forget(int node) {
        crashes.remove(node);
        failedStarts.remove(node);
        dataNodes.remove(node);
    }

    boolean isExpired(Instant now) {
        return now.isAfter(allExpire);
    }

    /// The number of failures that count against a node; 0 below the threshold.
    int penalty(int node, Instant now) {
        if (isExpired(now)) {
            return 0;
        }
        int count = now.isAfter(failedStartsExpire) ? 0 : failedStarts.getOrDefault(node, 0);
        boolean early = single && !keepsData && count >= EARLY_THRESHOLD;
        Deque<Instant> times = crashes.get(node);
        if (times != null) {
            Instant since = now.minus(WINDOW);
            while (!times.isEmpty() && times.getFirst().isBefore(since)) {
                times.removeFirst();
            }
            count += times.size();
        }
        return early || count >= THRESHOLD ? count : 0;
    }
}
