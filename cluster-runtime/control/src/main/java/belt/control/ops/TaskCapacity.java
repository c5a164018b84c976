package belt.control.ops;

import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.scale.Autoscale;
import belt.store.SpecNetworks;
import belt.store.View;

/// How many tasks the managers' memory holds. With more, their heaps would fill, and leader after leader would stop for
/// seconds at a time.
///
/// @param tasks the greatest number
public record TaskCapacity(long tasks) {
    /// A running task takes 0.7 kB of the leader's heap, and half as much again while its service is updated or removed.
    private static final long TASK_BYTES = 1_250;

    /// A quarter of it is left for everything else.
    public static TaskCapacity ofThisHeap() {
        return new TaskCapacity(Runtime.getRuntime().maxMemory() / 4 * 3 / TASK_BYTES);
    }

    /// Refuses a service that would take the cluster beyond this number. One that does not grow is never refused.
    ///
    /// @throws belt.core.BeltException.InvalidInput with the number that fits
    void check(View view, Service service) {
        long nodes = view.nodes().size();
        long wanted = wanted(service.spec(), nodes);
        long before =
                view.service(service.id())
                        .map(each -> wanted(each.spec(), nodes) * weight(each.spec()))
                        .orElse(0L);
        long weight = weight(service.spec());
        if (wanted <= before / weight) {
            return;
        }
        long others =
                view.services().stream()
                        .filter(each -> !each.id().equals(service.id()))
                        .mapToLong(each -> wanted(each.spec(), nodes) * weight(each.spec()))
                        .sum();
        if (wanted > (tasks - others) / weight) {
            throw SwarmTexts.tooManyTasks(
                    service.spec().name(), wanted, Math.max(0, tasks - others) / weight, tasks);
        }
    }

    /// Addresses and endpoints take as much again.
    private static long weight(ServiceSpec spec) {
        return SpecNetworks.usesCluster(spec) || SpecNetworks.usesIngress(spec) ? 2 : 1;
    }

    /// A service that is scaled by its load counts with the most that it may get.
    private static long wanted(ServiceSpec spec, long nodes) {
        return switch (spec.mode()) {
            case ServiceMode.Replicated(var replicas) ->
                    spec.autoscale().map(Autoscale::max).orElse(replicas);
            case ServiceMode.ReplicatedJob(_, var completions) -> completions;
            case ServiceMode.Global _, ServiceMode.GlobalJob _ -> nodes;
        };
    }
}
