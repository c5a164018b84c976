package belt.store;

import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.Network;
import belt.model.NetworkAttachmentConfig;
import belt.model.PublishMode;
import belt.model.ServiceSpec;
import belt.model.TaskRuntime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Determines the cluster's networks of a service.
public final class SpecNetworks {

    /// A task on one of these two is on no other network.
    private static final Set<String> ALONE = Set.of("host", "none");

    private SpecNetworks() {}

    /// Whether a reference in a spec means a network that exists on every node, and not one of the cluster's.
    public static boolean isOnEveryNode(String target) {
        return NetworkAttachmentConfig.ON_EVERY_NODE.contains(target);
    }

    /// Whether its tasks need nodes that support the cluster's networks.
    public static boolean usesCluster(ServiceSpec spec) {
        return spec.task().networks().stream().anyMatch(each -> !isOnEveryNode(each.target()));
    }

    /// The cluster's networks that its spec names, in the spec's order, without duplicates.
    public static List<Network> named(View view, ServiceSpec spec) {
        List<NetworkAttachmentConfig> wanted = spec.task().networks();
        if (wanted.isEmpty()) {
            return List.of();
        }
        var ids = new LinkedHashSet<String>();
        wanted.forEach(each -> ids.add(each.target()));
        return ids.stream().flatMap(id -> view.network(id).stream()).toList();
    }

    /// Whether one of the networks that its spec names is encrypted.
    public static boolean usesEncrypted(View view, ServiceSpec spec) {
        return named(view, spec).stream().anyMatch(each -> each.spec().encrypted());
    }

    /// All of the cluster's networks of its tasks: the named ones, then the ingress network if its published ports need
    /// it.
    public static List<Network> all(View view, ServiceSpec spec) {
        List<Network> named = named(view, spec);
        Optional<Network> ingress = usesIngress(spec) ? view.ingress() : Optional.empty();
        if (ingress.isEmpty() || named.contains(ingress.get())) {
            return named;
        }
        var all = new ArrayList<>(named);
        all.add(ingress.get());
        return all;
    }

    /// Whether its published ports use the ingress network: those of containers do, unless they are on their node's own
    /// network.
    public static boolean usesIngress(ServiceSpec spec) {
        EndpointSpec endpoint = spec.endpoint();
        return endpoint != null
                && spec.task().runtime() == TaskRuntime.CONTAINER
                && endpoint.ports().stream().anyMatch(port -> port.mode() == PublishMode.INGRESS)
                && spec.task().networks().stream().noneMatch(each -> ALONE.contains(each.target()));
    }

    /// Whether its name resolves to a virtual address instead of the addresses of its tasks.
    public static boolean hasVirtualAddress(ServiceSpec spec) {
        EndpointSpec endpoint = spec.endpoint();
        return endpoint == null || endpoint.mode() == EndpointMode.VIP;
    }
}
