package belt.control.dispatcher;

import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.SubsetLabel;
import belt.store.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// The services with too many tasks to tell every node of each: see {@link PartialNetwork}. A service stays one of them
/// until it has half the size. Its {@link SubsetLabel} goes before its size. Used only by the dispatcher's thread.
final class LargeServices {
    /// @param tasks a service is large with more tasks than this
    /// @param deliveries and if its tasks times the cluster's nodes are more than this
    /// @param subset a node sends connections to at least so many of its tasks
    record Limits(int tasks, long deliveries, int subset) {
        static final Limits DEFAULT = new Limits(512, 1_000_000, 64);
    }

    /// @param tasks how many a service is to have at a time, at most; none once it is removed
    /// @param subset how many of them a node uses, at least
    record Size(int tasks, int subset) {}

    private final Limits limits;
    private final MatchingNodes matching = new MatchingNodes();
    private final Set<ServiceId> large = new HashSet<>();

    LargeServices(Limits limits) {
        this.limits = limits;
    }

    boolean contains(ServiceId service) {
        return large.contains(service);
    }

    /// Rereads the whole state. Tasks that are still stopping count.
    void open(View view) {
        matching.clear();
        view.nodes().forEach(node -> nodeChanged(node.number(), node));
        Map<ServiceId, Integer> tasks = new HashMap<>();
        view.tasks().stream()
                .filter(EndpointFacts::isOnNetworks)
                .forEach(task -> tasks.merge(task.serviceId(), 1, Integer::sum));
        tasks.forEach((service, count) -> {
            if (view.service(service)
                    .map(each -> isLarge(each, count, view))
                    .orElseGet(() -> exceeds(count, view))) {
                large.add(service);
            }
        });
        addGrown(view);
    }

    void nodeChanged(long number, @Nullable Node node) {
        matching.nodeChanged(number, node);
    }

    /// Adds the services that have become large, and returns them.
    List<ServiceId> addGrown(View view) {
        var grown = new ArrayList<ServiceId>();
        for (Service service : view.services()) {
            if (isLarge(service, wanted(service, view), view) && large.add(service.id())) {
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
                    : !isLarge(service, 2L * Math.max(count, wanted(service, view)), view)) {
                shrunk.add(id);
            }
        }
        shrunk.forEach(large::remove);
        return shrunk;
    }

    Size size(ServiceId id, View view) {
        return view.service(id)
                .map(service ->
                        new Size(wanted(service, view), label(service).orElse(limits.subset())))
                .orElse(new Size(0, limits.subset()));
    }

    private static OptionalInt label(Service service) {
        return SubsetLabel.find(service.spec().labels());
    }

    private boolean isLarge(Service service, long tasks, View view) {
        OptionalInt label = label(service);
        return label.isPresent() ? label.getAsInt() != SubsetLabel.ALL : exceeds(tasks, view);
    }

    /// A global service on a few nodes, such as the proxy, must remain small: its nodes have to reach all tasks of large services.
    private int wanted(Service service, View view) {
        long tasks =
                switch (service.spec().mode()) {
                    case ServiceMode.Replicated(var replicas) -> replicas;
                    case ServiceMode.ReplicatedJob(var atOnce, var all) -> Math.min(atOnce, all);
                    case ServiceMode.Global _, ServiceMode.GlobalJob _ ->
                            matching.count(service, view);
                };
        return Math.clamp(tasks, 0, Integer.MAX_VALUE / 2);
    }

    private boolean exceeds(long tasks, View view) {
        return tasks > limits.tasks() && tasks * view.nodes().size() > limits.deliveries();
    }
}
