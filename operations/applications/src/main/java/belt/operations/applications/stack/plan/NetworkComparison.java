package belt.operations.applications.stack.plan;

import belt.client.NetworkSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.NetworkSpec;
import belt.model.route.ProxyLabels;
import belt.net.Cidr;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.plan.Phrase;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides whether each network of a stack is created, kept or replaced.
record NetworkComparison(StackSpec wanted, LiveStack live) {
    /// @throws BeltException.Refused if the network differs from the file and cannot be replaced
    StackStep step(NetworkSpec spec) {
        NetworkSummary before =
                live.network(spec.name()).filter(NetworkSummary::swarm).orElse(null);
        if (before == null) {
            return new NetworkStep.CreateNetwork(spec);
        }
        NetworkSettings has = NetworkSettings.of(before, spec);
        NetworkSettings wants = NetworkSettings.of(spec);
        List<Phrase> changes = has.changesTo(wants);
        String owner = before.labels().getOrDefault(StackLabel.NAME, "");
        boolean own = wanted.name().isEmpty() || owner.equals(wanted.name());
        // Projects may share a network by its name, without repeating its owner's settings.
        if (changes.isEmpty() || (!own && wants.missingFrom(has).isEmpty())) {
            return new StackStep.Keep("network", spec.name(), "");
        }
        if (!own) {
            throw refusal(spec, "it was not created for " + wanted.name())
                    .withDetail(
                            "the network lacks %s; change it where it is defined, declare it as external, or remove it"
                                    .formatted(String.join(", ", wants.missingFrom(has))))
                    .withRemedy("belt network rm " + spec.name());
        }
        requireFreeSubnets(spec);
        List<ServiceSummary> users =
                Stream.concat(Stream.of(before), findInterim(spec).stream())
                        .flatMap(this::users)
                        .distinct()
                        .toList();
        users.forEach(user -> requireMovable(spec, user));
        return new NetworkStep.ReplaceNetwork(before, spec, changes, stopOrder(users));
    }

    /// Removes what an interrupted replacement has left, once the deployment has moved its services back.
    Optional<StackStep> findCleanup(NetworkSpec spec) {
        return findInterim(spec)
                .filter(interim ->
                        users(interim).allMatch(user -> wanted.services().containsKey(user.name())))
                .map(interim -> new NetworkStep.RemoveNetwork(interim.id(), interim.name()));
    }

    private Optional<NetworkSummary> findInterim(NetworkSpec spec) {
        return InterimNetworks.find(live.networks(), spec.name());
    }

    /// The proxy follows the services that it routes to.
    private Stream<ServiceSummary> users(NetworkSummary network) {
        return live.services().stream()
                .filter(service -> !ProxyLabels.isProxy(service.labels()))
                .filter(service ->
                        service.spec().task().networks().stream()
                                .anyMatch(each -> each.target().equals(network.id())));
    }

    private void requireMovable(NetworkSpec spec, ServiceSummary user) {
        if (!wanted.has(user.labels()) && !wanted.services().containsKey(user.name())) {
            throw refusal(spec, "service " + user.name() + " uses it, and is not deployed with it")
                    .withDetail(
                            "remove that service or detach it, or give the network another name")
                    .withRemedy(
                            "belt service update --network-rm " + spec.name() + " " + user.name());
        }
        if (ReleaseState.isOneOff(user.spec()) && user.running() > 0) {
            throw refusal(spec, "the one-off container " + user.name() + " is running on it")
                    .withDetail("deploy again when it has ended, or remove it")
                    .withRemedy("belt service rm " + user.name());
        }
    }

    private void requireFreeSubnets(NetworkSpec spec) {
        for (NetworkSummary other : live.networks()) {
            if (other.swarm() && !other.name().equals(spec.name())) {
                for (Cidr subnet : subnets(spec)) {
                    if (subnets(other.spec()).stream().anyMatch(subnet::overlaps)) {
                        throw refusal(
                                        spec,
                                        "subnet " + subnet + " overlaps network " + other.name())
                                .withDetail("choose another subnet, or remove that network")
                                .withRemedy("belt network inspect " + other.name());
                    }
                }
            }
        }
    }

    private static List<Cidr> subnets(NetworkSpec spec) {
        return spec.ranges().stream().flatMap(each -> Cidr.find(each.subnet()).stream()).toList();
    }

    /// Groups of services, with dependents before their dependencies.
    private List<List<String>> stopOrder(Collection<ServiceSummary> users) {
        List<String> names = users.stream().map(ServiceSummary::name).sorted().toList();
        return names.stream()
                .map(this::depth)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .map(depth -> names.stream().filter(name -> depth(name) == depth).toList())
                .toList();
    }

    private int depth(String service) {
        return wanted.withDependencies(List.of(service)).size();
    }

    private static BeltException refusal(NetworkSpec spec, String reason) {
        return new BeltException.Refused(
                StackProblem.NETWORK_DIFFERS,
                "network %s differs from its definition and cannot be replaced: %s"
                        .formatted(spec.name(), reason));
    }
}
