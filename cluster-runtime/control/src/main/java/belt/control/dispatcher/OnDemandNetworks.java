package belt.control.dispatcher;

import belt.model.Network;
import belt.model.OnDemandLabel;
import belt.model.Service;
import belt.model.ServiceId;
import belt.store.View;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The networks that are too large to send every service to every node. Used only by the dispatcher's
/// thread.
final class OnDemandNetworks {
    /// A network switches to on-demand when it exceeds both limits, and back when it falls to half of one.
    ///
    /// @param nodes that receive the network
    /// @param deliveries those nodes times the endpoints that do not belong to large services
    record Limits(int nodes, long deliveries) {
        static final Limits DEFAULT = new Limits(200, 250_000);
    }

    private final Limits limits;
    private final Map<String, OnDemandNetwork> networks = new HashMap<>();
    private final Map<ServiceId, Service> optedOut = new HashMap<>();
    private final MissedSwitches missed = new MissedSwitches();

    OnDemandNetworks(Limits limits) {
        this.limits = limits;
    }

    /// @param current whether the network is on-demand now
    boolean qualifies(Network network, long nodes, long endpoints, boolean current) {
        int factor = current ? 2 : 1;
        return OnDemandLabel.find(network.spec().labels())
                        .orElse(
                                factor * nodes > limits.nodes()
                                        && factor * nodes * endpoints > limits.deliveries())
                && optedOut.values().stream().noneMatch(service -> uses(service, network));
    }

    private static boolean uses(Service service, Network network) {
        return network.spec().ingress()
                ? !service.ports().isEmpty()
                : service.spec().task().networks().stream()
                        .anyMatch(each -> each.target().equals(network.id()));
    }

    /// @param service null if it was removed
    /// @return whether the change can affect which networks qualify
    boolean serviceChanged(ServiceId id, @Nullable Service service) {
        if (service == null || OnDemandLabel.find(service.spec().labels()).orElse(true)) {
            return optedOut.remove(id) != null;
        }
        optedOut.put(id, service);
        return true;
    }

    MissedSwitches missed() {
        return missed;
    }

    /// Whether a node may call any service on a network without subscribing.
    boolean callsAll(long node, String network) {
        return missed.contains(network, node);
    }

    @Nullable OnDemandNetwork find(String network) {
        return networks.get(network);
    }

    boolean contains(String network) {
        return networks.containsKey(network);
    }

    Set<String> ids() {
        return networks.keySet();
    }

    void put(String id, OnDemandNetwork network) {
        networks.put(id, network);
    }

    void remove(String id) {
        networks.remove(id);
    }

    /// Removes and returns all networks, and rereads the services.
    Map<String, OnDemandNetwork> reset(View view) {
        Map<String, OnDemandNetwork> former = Map.copyOf(networks);
        networks.clear();
        optedOut.clear();
        view.services().forEach(service -> serviceChanged(service.id(), service));
        return former;
    }

    void nodeRemoved(long number) {
        networks.values().forEach(each -> each.removeNode(number));
    }
}
