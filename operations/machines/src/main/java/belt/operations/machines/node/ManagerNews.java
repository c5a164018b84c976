package belt.operations.machines.node;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.access.api.Apis;
import belt.operations.access.api.ManagerPlace;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provision.NodeAddresses;
import belt.provision.NodeProvisioner.Provisioned;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tells nodes where the managers are. A cloud gives a machine another public address with each start; a node
/// that knows only former ones, or was off meanwhile, cannot learn the new ones from the cluster.
public final class ManagerNews {

    private final ClusterState cluster;
    private final Apis apis;
    private final Supplier<NodeProvisioning> provisioning;
    private final Reporter out;
    private final int parallel;

    public ManagerNews(
            ClusterState cluster,
            Apis apis,
            Supplier<NodeProvisioning> provisioning,
            Reporter out,
            int parallel) {
        this.cluster = cluster;
        this.apis = apis;
        this.provisioning = provisioning;
        this.out = out;
        this.parallel = parallel;
    }

    /// Tells the members that were just provisioned, and all nodes if one of those is a manager with a new address. A
    /// node that cannot be told is reported.
    void after(List<Outcome<Provisioned>> outcomes) throws InterruptedException {
        Map<String, NodeAddresses> members = new HashMap<>();
        for (Outcome<Provisioned> outcome : outcomes) {
            if (outcome instanceof Outcome.Done<Provisioned>(var name, var done)
                    && done.addresses().member()) {
                members.put(name, done.addresses());
            }
        }
        ClusterSites sites = ClusterSites.of(cluster);
        if (members.isEmpty()
                || !(sites.several() || members.values().stream().anyMatch(NodeAddresses::moved))) {
            return;
        }
        List<Machine> running =
                Nodes.all(cluster).stream()
                        .filter(each -> each.state() == MachineState.ACTIVE)
                        .toList();
        List<ManagerPlace> managers =
                managers(sites, running).stream()
                        .map(each -> updated(each, members.get(each.name())))
                        .toList();
        List<String> moved =
                managers.stream()
                        .map(ManagerPlace::name)
                        .filter(name -> members.containsKey(name) && members.get(name).moved())
                        .toList();
        List<Machine> told =
                running.stream()
                        .filter(each -> !moved.isEmpty() || members.containsKey(each.name()))
                        .filter(each ->
                                !moved.isEmpty()
                                        || managers.stream()
                                                .anyMatch(manager ->
                                                        !manager.site()
                                                                .equals(
                                                                        sites.network(each)
                                                                                .site())))
                        .toList();
        boolean allMoved = !moved.isEmpty() && moved.size() == managers.size();
        List<Machine> silent = tell(sites, managers, told, false);
        List<Machine> withoutApi =
                silent.stream().filter(each -> !members.containsKey(each.name())).toList();
        if (allMoved && !withoutApi.isEmpty()) {
            // provisioning brings back an API that is silent, and ends here again
            provisioning.get().keepingVersions(true).provision(withoutApi);
            tell(sites, managers, withoutApi, true);
        }
    }

    /// The cluster may not have stored the new address yet.
    private static ManagerPlace updated(ManagerPlace manager, @Nullable NodeAddresses provisioned) {
        return provisioned == null || !provisioned.moved()
                ? manager
                : new ManagerPlace(
                        manager.name(),
                        manager.site(),
                        provisioned.cluster(),
                        manager.publicAddress());
    }

    private List<ManagerPlace> managers(ClusterSites sites, List<Machine> running)
            throws InterruptedException {
        try {
            Apis.Reached manager = apis.manager();
            if (!manager.standing().leaderless()) {
                return ManagerPlace.of(
                        cluster, manager.client().nodes().list(Map.of("role", List.of("manager"))));
            }
        } catch (BeltException e) {
            out.detail("the cluster is not responding: " + e.getMessage());
        }
        return apis.census(running, List.of()).reached().stream()
                .filter(Apis.Reached::manager)
                .map(Apis.Reached::machine)
                .flatMap(each -> place(sites, each))
                .toList();
    }

    private static Stream<ManagerPlace> place(ClusterSites sites, Machine manager) {
        return sites
                .clusterAddress(manager)
                .or(() -> sites.publicAddress(manager))
                .map(address ->
                        new ManagerPlace(
                                manager.name(),
                                sites.network(manager).site(),
                                address,
                                sites.publicAddress(manager)))
                .stream();
    }

    /// @param last whether nothing else will be tried
    /// @return those that were not told
    private List<Machine> tell(
            ClusterSites sites, List<ManagerPlace> managers, List<Machine> machines, boolean last)
            throws InterruptedException {
        List<Fanout.Job<Machine>> jobs =
                machines.stream()
                        .map(machine ->
                                new Fanout.Job<>(
                                        machine.name(),
                                        () -> {
                                            try (var client = apis.of(machine)) {
                                                client.membership()
                                                        .suggestManagers(
                                                                ManagerPlace.addressesFrom(
                                                                        sites.network(machine)
                                                                                .site(),
                                                                        managers));
                                                return machine;
                                            }
                                        }))
                        .toList();
        var failed = new HashMap<String, String>();
        for (Outcome<Machine> outcome : new Fanout(parallel).run(jobs)) {
            if (outcome instanceof Outcome.Failed<Machine>(var name, var problem)) {
                failed.put(
                        name,
                        name + " did not receive the managers' addresses: " + problem.getMessage());
            }
        }
        failed.forEach((name, line) -> {
            if (last) {
                out.warn(line + "; to retry, run belt repair " + name);
            } else {
                out.detail(line);
            }
        });
        return machines.stream().filter(each -> failed.containsKey(each.name())).toList();
    }
}
