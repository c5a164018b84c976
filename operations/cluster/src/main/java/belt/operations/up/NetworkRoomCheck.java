package belt.operations.up;

import belt.client.ClusterClient;
import belt.client.NetworkSummary;
import belt.client.PublishedPort;
import belt.client.ServiceSummary;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.model.placement.Candidate;
import belt.model.placement.Filter;
import belt.model.placement.Requirements;
import belt.net.Cidr;
import belt.operations.access.api.Apis;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.Optional;

/// Warns if a growing cluster needs more addresses than a network of a global service has. Existing networks cannot be resized.
record NetworkRoomCheck(Apis apis, Reporter out) {
    /// The network address, the gateway and the broadcast address.
    private static final int RESERVED = 3;

    void check(ClusterFile file, Comparison plan) throws InterruptedException {
        CurrentState current = plan.currentState();
        if (current.nodes().isEmpty()
                || plan.steps().stream()
                        .noneMatch(step ->
                                step instanceof UpStep.Join || step instanceof UpStep.SetGroups)) {
            return;
        }
        ClusterClient manager = apis.recentManager();
        List<ServiceSpec> services =
                manager.services().list().stream().map(ServiceSummary::spec).toList();
        if (services.stream().noneMatch(ServiceSpec::global)) {
            return;
        }
        List<Candidate> nodes = Feasibility.nodes(file.largest(), current);
        for (NetworkSummary network : manager.networks().list()) {
            if (network.swarm()) {
                findShortage(network.id(), network.spec(), services, nodes)
                        .ifPresent(out::warnOnce);
            }
        }
    }

    static Optional<String> findShortage(
            String id, NetworkSpec network, List<ServiceSpec> services, List<Candidate> nodes) {
        List<ServiceSpec> attached =
                services.stream()
                        .filter(service ->
                                network.ingress()
                                        ? PublishedPort.in(service).stream()
                                                .anyMatch(port -> !port.host())
                                        : service.task().networks().stream()
                                                .anyMatch(each -> each.target().equals(id)))
                        .toList();
        List<String> global =
                attached.stream()
                        .filter(ServiceSpec::global)
                        .map(ServiceSpec::name)
                        .sorted()
                        .toList();
        long needed =
                attached.size()
                        + attached.stream().mapToLong(service -> tasks(service, nodes)).sum();
        long available =
                network.ranges().stream()
                        .flatMap(range ->
                                Cidr.find(
                                        range.addresses().isEmpty()
                                                ? range.subnet()
                                                : range.addresses())
                                        .stream())
                        .filter(range -> !range.isIpv6())
                        .mapToLong(range -> range.size().longValue() - RESERVED)
                        .sum();
        return global.isEmpty() || available <= 0 || needed <= available
                ? Optional.empty()
                : Optional.of(
                        "network "
                                + network.name()
                                + " has "
                                + available
                                + " addresses but will need "
                                + needed
                                + ", so "
                                + String.join(", ", global)
                                + " cannot run on every node; recreate the network with a larger subnet (see belt help networks)");
    }

    private static long tasks(ServiceSpec service, List<Candidate> nodes) {
        Requirements requirements = Requirements.of(service);
        return service.global()
                ? nodes.stream().filter(node -> Filter.suits(requirements, node)).count()
                : service.replicas();
    }
}
