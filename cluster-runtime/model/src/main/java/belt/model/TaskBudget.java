package belt.model;

import belt.model.route.ProxyLabels;
import belt.model.scale.Autoscale;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Tracks services against the cluster's task limit. The leader enforces the limit with it, and so does the plan of a new cluster.
/// Not thread-safe.
public final class TaskBudget {
    /// A running task takes 0.7 kB of the leader's heap, and half as much again while its service is updated or removed.
    private static final long TASK_BYTES = 1_250;

    /// @param tasks in total, or on each node if `perNode` is set
    /// @param weight how many times each task counts
    public record Demand(long tasks, boolean perNode, long weight) {
        /// An autoscaled service counts with its maximum. The proxy is exempt, so that routes also work in a full cluster.
        public static Demand of(ServiceSpec spec) {
            long tasks =
                    switch (spec.mode()) {
                        case ServiceMode.Replicated(var replicas) ->
                                spec.autoscale().map(Autoscale::max).orElse(replicas);
                        case ServiceMode.ReplicatedJob(_, var completions) -> completions;
                        case ServiceMode.Global _, ServiceMode.GlobalJob _ ->
                                spec.name().equals(ProxyLabels.SERVICE)
                                                && ProxyLabels.isProxy(spec.labels())
                                        ? 0
                                        : 1;
                    };
            // Addresses and endpoints double the memory of a task.
            return new Demand(
                    tasks,
                    spec.mode().isPerNode(),
                    spec.usesClusterNetwork() || spec.usesIngress() ? 2 : 1);
        }
    }

    private final long limit;
    private final long nodes;
    private final Map<String, Demand> services;

    /// @param services by name
    public TaskBudget(long limit, long nodes, Map<String, Demand> services) {
        this.limit = limit;
        this.nodes = nodes;
        this.services = new HashMap<>(services);
    }

    /// A quarter of the heap is left for everything else.
    public static long limitOfHeap(long heapBytes) {
        return heapBytes / 4 * 3 / TASK_BYTES;
    }

    /// Adds or replaces a service if it fits. A service that does not grow always fits.
    ///
    /// @return the error message if it does not fit
    public Optional<String> tryPut(ServiceSpec spec) {
        Demand wanted = Demand.of(spec);
        Demand current = services.get(spec.name());
        long before = current == null ? 0 : cost(current);
        long others = services.values().stream().mapToLong(this::cost).sum() - before;
        long fits = Math.max(0, limit - others) / wanted.weight();
        if (count(wanted) > Math.max(fits, before / wanted.weight())) {
            return Optional.of(
                    "the managers have memory for %s tasks in total: service %s can have %s, not %s; see belt help control.too-many-tasks"
                            .formatted(
                                    limit,
                                    spec.name().isEmpty() ? "(unnamed)" : spec.name(),
                                    fits,
                                    count(wanted)));
        }
        services.put(spec.name(), wanted);
        return Optional.empty();
    }

    private long count(Demand demand) {
        return demand.tasks() * (demand.perNode() ? nodes : 1);
    }

    private long cost(Demand demand) {
        return count(demand) * demand.weight();
    }
}
