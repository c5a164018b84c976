package belt.operations.membership.join;

import belt.client.ClusterClient;
import belt.client.ClusterSummary;
import belt.client.NetworkSummary;
import belt.client.NodeInfo;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.net.Cidr;
import belt.operations.access.api.Apis;
import belt.operations.access.api.SwarmProblem;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.PoolRequest;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineNetwork;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Keeps a cluster's networks apart from the addresses that its machines and its operator have.
public final class ClusterPool {
    private static final int MAX_ASKED = 32;

    /// No VPC is larger.
    private static final String MAX_VPC = "/16";

    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final Reporter out;

    public ClusterPool(ClusterState cluster, ClusterProviders providers, Reporter out) {
        this.cluster = cluster;
        this.providers = providers;
        this.out = out;
    }

    /// The pool for a cluster that begins on a machine.
    ///
    /// @param node what that machine says of itself
    /// @param remedy the command to try with a pool that is free
    /// @throws BeltException.Conflict if the named one is in use
    PoolRequest choose(
            Apis apis,
            Machine first,
            NodeInfo node,
            PoolRequest wanted,
            Function<String, String> remedy)
            throws InterruptedException {
        var others = new ArrayList<UsedRange>();
        List<Machine> samples = samples(first);
        for (Machine machine : samples) {
            others.addAll(vpc(machine));
        }
        others.addAll(addresses(cluster.inventory().machines()));
        others.addAll(operator(first, node));
        others.addAll(asked(apis, samples.subList(1, samples.size())));
        var choice = new PoolChoice(host(first, node), others);
        PoolRequest chosen = choice.choose(wanted, remedy);
        if (!chosen.equals(wanted)) {
            String why = choice.obstacle().orElseThrow().toString();
            out.say(
                    "networks get their addresses from "
                            + chosen.ranges().getFirst()
                            + ": the default pool overlaps "
                            + why);
        }
        return chosen;
    }

    /// The machines whose surroundings may differ: every own server, and one of each other site.
    private List<Machine> samples(Machine first) {
        var seen = new HashSet<String>();
        return Stream.concat(Stream.of(first), Nodes.all(cluster).stream())
                .filter(each ->
                        seen.add(
                                Nodes.isExternal(each)
                                        ? each.name()
                                        : each.provider() + " " + each.network().site()))
                .limit(MAX_ASKED)
                .toList();
    }

    /// The whole VPC of a machine at a cloud: its routes name only its own subnet.
    private List<UsedRange> vpc(Machine machine) throws InterruptedException {
        MachineNetwork network = machine.network();
        if (network.site().isEmpty() || Nodes.isExternal(machine)) {
            return List.of();
        }
        var request =
                CreateRequest.of(
                        List.of(machine.name()),
                        MachineSpec.of(machine.size(), "").withRegion(machine.region()));
        List<Site> sites = List.of();
        try (MachineProvider provider = providers.open(machine.provider())) {
            sites =
                    provider.sites(request).stream()
                            .filter(site -> site.name().equals(network.site()))
                            .toList();
        } catch (BeltException e) {
            out.detail(machine.provider() + ": " + e.getMessage());
        }
        // one that was named for these machines alone is not among the provider's answers
        return UsedRange.of(
                sites.isEmpty()
                        ? List.of(
                                new Site(
                                        network.site(),
                                        List.of(network.clusterAddress() + MAX_VPC),
                                        false))
                        : sites);
    }

    /// The addresses of machines, as far as the inventory has them.
    public List<UsedRange> addresses(Collection<Machine> machines) {
        ClusterSites sites = ClusterSites.of(cluster);
        var used = new ArrayList<UsedRange>();
        for (Machine machine : machines) {
            var texts = new ArrayList<>(machine.addresses());
            texts.add(machine.network().publicAddress());
            sites.clusterAddress(machine).ifPresent(texts::add);
            used.addAll(
                    UsedRange.of(
                            texts.stream().distinct().toList(),
                            "the address of " + machine.name()));
        }
        return used;
    }

    /// What nodes outside of any cluster say of their surroundings. One that does not answer is looked at when it joins.
    public static List<UsedRange> asked(Apis apis, List<Machine> machines)
            throws InterruptedException {
        var jobs = new ArrayList<Fanout.Job<List<UsedRange>>>();
        for (Machine machine : machines) {
            if (machine.state() == MachineState.ACTIVE) {
                jobs.add(
                        new Fanout.Job<>(
                                machine.name(),
                                () -> seenBy(machine, apis.of(machine).system().node())));
            }
        }
        var used = new ArrayList<UsedRange>();
        for (Outcome<List<UsedRange>> outcome : new Fanout(MAX_ASKED).run(jobs)) {
            if (outcome instanceof Outcome.Done<List<UsedRange>>(_, var ranges)) {
                used.addAll(ranges);
            }
        }
        return used;
    }

    /// What a node outside of any cluster says of its surroundings.
    static List<UsedRange> seenBy(Machine machine, NodeInfo node) {
        return Stream.concat(host(machine, node).stream(), operator(machine, node).stream())
                .toList();
    }

    private static List<UsedRange> host(Machine machine, NodeInfo node) {
        return UsedRange.of(node.ranges(), "a route, address or name server of " + machine.name());
    }

    private static List<UsedRange> operator(Machine machine, NodeInfo node) {
        return UsedRange.of(List.of(node.caller()), "your address as seen by " + machine.name());
    }

    /// Refuses a request that differs from the pool of a cluster that exists.
    ///
    /// @throws BeltException.Conflict if it does
    public void requireSame(ClusterClient manager, PoolRequest wanted) {
        if (wanted.equals(PoolRequest.NONE)) {
            return;
        }
        ClusterSummary existing = manager.cluster().inspect();
        List<Cidr> ranges = existing.addressPool().stream().map(Cidr::parse).toList();
        int mask = existing.subnetSize();
        boolean sameRanges =
                wanted.ranges().isEmpty() || Set.copyOf(ranges).equals(Set.copyOf(wanted.ranges()));
        if (!sameRanges || wanted.maskLength().orElse(mask) != mask) {
            throw new BeltException.Conflict(
                            SwarmProblem.POOL_FIXED,
                            "cluster "
                                    + cluster.name()
                                    + " has the address pool "
                                    + new PoolRequest(ranges, OptionalInt.of(mask))
                                    + ", and cannot change to "
                                    + wanted)
                    .withDetail(
                            "the pool is fixed when the cluster is created, but a new network can use any subnet")
                    .withRemedy("belt docker network create --driver overlay --subnet RANGE NAME");
        }
    }

    /// Warns once of each network that has addresses which new nodes need. A manager that does not answer is no obstacle.
    public void warn(ClusterClient manager, Collection<UsedRange> used) {
        try {
            for (Subnet subnet : used.isEmpty() ? List.<Subnet>of() : subnets(manager)) {
                used.stream()
                        .filter(each -> each.range().overlaps(subnet.range()))
                        .findFirst()
                        .ifPresent(each -> out.warn(warning(subnet, each)));
            }
        } catch (BeltException e) {
            out.detail("the networks were not compared: " + e.getMessage());
        }
    }

    /// @param network its network's name
    /// @param range its addresses
    /// @param ingress whether the network carries published ports
    private record Subnet(String network, Cidr range, boolean ingress) {}

    private static List<Subnet> subnets(ClusterClient manager) {
        var subnets = new ArrayList<Subnet>();
        for (NetworkSummary network : manager.networks().list()) {
            if (network.swarm()) {
                boolean ingress = network.spec().ingress();
                network.spec().ranges().stream()
                        .flatMap(config -> Cidr.find(config.subnet()).stream())
                        .forEach(range -> subnets.add(new Subnet(network.name(), range, ingress)));
            }
        }
        return subnets;
    }

    private static String warning(Subnet subnet, UsedRange used) {
        return "network "
                + subnet.network()
                + " has "
                + subnet.range()
                + " and overlaps "
                + used
                + ": its tasks cannot communicate with these addresses. Once no service "
                + (subnet.ingress() ? "publishes a port" : "uses it")
                + ", remove and recreate it: belt docker network create --driver overlay "
                + (subnet.ingress() ? "--ingress " : "")
                + "--subnet RANGE "
                + subnet.network();
    }
}
