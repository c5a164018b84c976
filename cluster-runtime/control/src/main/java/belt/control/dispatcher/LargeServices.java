package belt.control.dispatcher;

import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.store.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// The services with too many tasks to tell every node of each: see {@link PartialNetwork}. A service stays one of them
/// until it has half the size. Used only by the dispatcher's thread.
final class LargeServices {
    /// @param tasks a service is large with more tasks than this
    /// @param deliveries and if its tasks times the cluster's nodes are more than this
    /// @param share a node sends connections to at least so many of its tasks
    record Limits(int tasks, long deliveries, int share) {
        static final Limits DEFAULT = new Limits(512, 1_000_000, 64);
    }

    private final Limits limits;
    private final Set<ServiceId> large = new HashSet<>();

    /// The numbers of the nodes whose beltd cannot look an address up.
    private final Set<Long> older = new HashSet<>();

    LargeServices(Limits limits) {
        this.limits = limits;
    }

    boolean contains(ServiceId service) {
        return large.contains(service);
    }

    boolean isOlder(long node) {
        return older.contains(node);
    }

    /// Rereads the whole state. Tasks that are still stopping count.
    void open(View view) {
        older.clear();
        view.nodes().forEach(node -> nodeChanged(node.number(), node));
        Map<ServiceId, Integer> tasks = new HashMap<>();
        view.tasks().stream()
                .filter(EndpointFacts::isOnNetworks)
                .forEach(task -> tasks.merge(task.serviceId(), 1, Integer::sum));
        tasks.forEach((service, count) -> {
            if (exceeds(count, view)) {
                large.add(service);
            }
        });
        addGrown(view);
    }

    /// @return whether {@link #isOlder} has changed
    boolean nodeChanged(long number, @Nullable Node node) {
        return node != null
                        && node.description().knowsNetworks()
                        && !node.description().knowsLookups()
                ? older.add(number)
                : older.remove(number);
    }

    /// Adds the services that have become large, and returns them.
    List<ServiceId> addGrown(View view) {
        var grown = new ArrayList<ServiceId>();
        for (Service service : view.services()) {
            if (exceeds(wanted(service, view), view) && large.add(service.id())) {
                grown.add(service.id());
            }
        }
        return grown;
    }

    /// Removes the services that are large no more, and returns them. One that is being removed stays to its last task.
    ///
    /// @param endpoints how many a service has on one network
    List<ServiceId> removeShrunk(View view, ToIntFunction<ServiceId> endpoints) {
        var shrunk = new ArrayList<ServiceId>();
        for (ServiceId id : large) {
            int count = endpoints.applyAsInt(id);
            Service service = view.service(id).orElse(null);
            if (service == null
                    ? count == 0
                    : !exceeds(2L * Math.max(count, wanted(service, view)), view)) {
                shrunk.add(id);
            }
        }
        shrunk.forEach(large::remove);
        return shrunk;
    }

    /// How many tasks a service is to have at a time, at most.
    static int wanted(Service service, View view) {
        long tasks =
                switch (service.spec().mode()) {
                    case ServiceMode.Replicated(var replicas) -> replicas;
                    case ServiceMode.ReplicatedJob(var atOnce, var all) -> Math.min(atOnce, all);
                    case ServiceMode.Global _, ServiceMode.GlobalJob _ -> view.nodes().size();
                };
        return Math.clamp(tasks, 0, Integer.MAX_VALUE / 2);
    }

    private boolean exceeds(long tasks, View view) {
        return tasks > limits.tasks() && tasks * view.nodes().size() > limits.deliveries();
    }
}
