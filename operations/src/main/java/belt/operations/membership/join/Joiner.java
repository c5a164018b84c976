package belt.operations.membership.join;

import belt.client.ClusterClient;
import belt.client.NodeInfo;
import belt.client.NodeSummary;
import belt.client.SwarmTokens;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.Secret;
import belt.model.Role;
import belt.net.Cidr;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.api.ManagerPlace;
import belt.operations.access.api.SwarmProblem;
import belt.operations.machines.firewall.ManagerRules;
import belt.operations.machines.firewall.SiteRules;
import belt.operations.machines.node.WireGuardSetup;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.PoolRequest;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Makes a cluster and joins nodes to it over the nodes' own APIs: the token is never on a command line.
public final class Joiner {
    private Joiner() {}

    /// Makes a cluster of a machine, unless it is a manager already.
    ///
    /// @param remedy the command to try with an address pool that is free
    /// @return the node's id
    /// @throws BeltException.Conflict if it is a worker of some cluster, or the pool cannot be had
    public static String init(
            ClusterContext clusterContext,
            Machine machine,
            PoolRequest wanted,
            Function<String, String> remedy)
            throws InterruptedException {
        Apis apis = new AccessWiring(clusterContext).apis();
        ClusterClient client = apis.of(machine);
        NodeInfo node = client.system().node();
        var pools = new ClusterPool(clusterContext);
        if (node.manager()) {
            pools.requireSame(client, wanted);
            return node.id();
        }
        if (node.member()) {
            throw new BeltException.Conflict(
                            SwarmProblem.OTHER_CLUSTER,
                            machine.name() + " is a " + node.role() + " of a cluster already")
                    .withRemedy("belt swarm leave " + machine.name());
        }
        PoolRequest pool = pools.choose(apis, machine, node, wanted, remedy);
        new ManagerRules(clusterContext).addFirst(machine);
        return client.membership()
                .init("", pool.ranges().stream().map(Cidr::toString).toList(), pool.mask());
    }

    /// Joins machines to the cluster of a manager. A machine that is in it already is no failure.
    ///
    /// @param asManager managers join sequentially, because each changes the quorum
    /// @return one outcome a machine: a message about it
    public static List<Outcome<String>> join(
            ClusterContext clusterContext,
            Machine manager,
            List<Machine> machines,
            boolean asManager,
            Progress progress)
            throws InterruptedException {
        progress.expect(machines.size());
        return join(
                clusterContext,
                manager,
                machines,
                asManager,
                outcome -> {
                    switch (outcome) {
                        case Outcome.Done<String>(var node, var said) -> progress.done(node, said);
                        case Outcome.Failed<String>(var node, var problem) ->
                                progress.failed(node, String.valueOf(problem.getMessage()));
                    }
                });
    }

    public static List<Outcome<String>> join(
            ClusterContext clusterContext,
            Machine manager,
            List<Machine> machines,
            boolean asManager,
            Consumer<Outcome<String>> arrived)
            throws InterruptedException {
        Apis apis = new AccessWiring(clusterContext).apis();
        List<NodeSummary> nodes = apis.of(manager).nodes().list();
        SiteSurvey sites =
                new SiteSurvey(clusterContext).withMembers(nodes).withMachines(machines, asManager);
        sites.require();
        if (sites.becomesSeveral()) {
            new WireGuardSetup(clusterContext).run();
        }
        Invitation invitation =
                invitation(clusterContext, apis.of(manager), nodes, sites, asManager);
        if (asManager) {
            new ManagerRules(clusterContext).add(machines, apis.of(manager));
        } else {
            new SiteRules(clusterContext).admit(() -> SiteRules.managers(nodes));
        }
        var used = new ConcurrentLinkedQueue<UsedRange>();
        var jobs = new ArrayList<Fanout.Job<String>>();
        for (Machine machine : machines) {
            jobs.add(
                    new Fanout.Job<>(
                            machine.name(),
                            () -> {
                                // thousands of open connections would take belt's memory
                                try (ClusterClient client = apis.of(machine)) {
                                    NodeInfo before = client.system().node();
                                    used.addAll(ClusterPool.seenBy(machine, before));
                                    return join(
                                            clusterContext,
                                            apis.of(manager),
                                            client,
                                            machine,
                                            before,
                                            invitation);
                                }
                            }));
        }
        int parallel = asManager ? 1 : clusterContext.limits().parallel();
        List<Outcome<String>> outcomes = new Fanout(parallel).run(jobs, arrived);
        new ClusterPool(clusterContext).warn(apis.of(manager), used);
        return outcomes;
    }

    /// @param managers their addresses within one site, as the inviting manager knows them
    /// @param members ids of the nodes that are in the cluster already
    private record Invitation(
            List<String> managers,
            List<ManagerPlace> places,
            SiteSurvey sites,
            Secret token,
            boolean asManager,
            Set<String> members) {
        List<String> managersFor(Machine machine) {
            return sites.several()
                    ? ManagerPlace.addressesFrom(sites.siteOf(machine), places)
                    : managers;
        }
    }

    private static Invitation invitation(
            ClusterContext clusterContext,
            ClusterClient manager,
            List<NodeSummary> nodes,
            SiteSurvey sites,
            boolean asManager) {
        SwarmTokens tokens = manager.cluster().tokens();
        NodeInfo node = manager.system().node();
        var managers = new ArrayList<String>();
        node.managers().stream()
                .filter(address -> address.startsWith(node.address() + ":"))
                .forEach(managers::add);
        node.managers().stream().filter(each -> !managers.contains(each)).forEach(managers::add);
        Set<String> members = nodes.stream().map(NodeSummary::id).collect(Collectors.toSet());
        return new Invitation(
                managers,
                ManagerPlace.of(clusterContext.cluster(), nodes),
                sites,
                asManager ? tokens.manager() : tokens.worker(),
                asManager,
                members);
    }

    /// A node that was removed while it was off, or by force, does not know it and looks like a stranger.
    private static BeltException stranger(Machine machine, NodeInfo node) {
        return new BeltException.Conflict(
                        SwarmProblem.OTHER_CLUSTER,
                        machine.name() + " is in another cluster, or was removed from this one")
                .withDetail("once it has left, it can join")
                .withRemedy("belt swarm leave " + (node.manager() ? "-f " : "") + machine.name());
    }

    /// Docker's text for a join that needs more than 20 s, and continues.
    private static final String GOES_ON = "The attempt to join the swarm will continue";

    private static String join(
            ClusterContext clusterContext,
            ClusterClient manager,
            ClusterClient api,
            Machine machine,
            NodeInfo before,
            Invitation invitation)
            throws InterruptedException {
        if (before.member()) {
            if (!invitation.members().contains(before.id())) {
                throw stranger(machine, before);
            }
            if (invitation.asManager()
                    && manager.nodes().require(before.id()).role() == Role.MANAGER) {
                awaitMember(clusterContext, manager, machine, before.id(), true);
            }
            String hint =
                    invitation.asManager() && !before.manager()
                            ? " belt node promote " + machine.name() + " makes it a manager"
                            : "";
            return "This node is already part of this swarm as a " + before.role() + "." + hint;
        }
        boolean settled = true;
        try {
            api.membership().join(invitation.managersFor(machine), invitation.token(), "");
        } catch (BeltException e) {
            settled = false;
            if (!String.valueOf(e.getMessage()).contains(GOES_ON)) {
                throw new SilentManagers(invitation.sites().siteOf(machine), invitation.places())
                        .find(clusterContext, machine)
                        .orElse(e);
            }
        }
        if (!settled || invitation.asManager()) {
            awaitMember(
                    clusterContext,
                    manager,
                    machine,
                    api.system().node().id(),
                    invitation.asManager());
        }
        return "This node joined a swarm as a " + (invitation.asManager() ? "manager." : "worker.");
    }

    /// A node calls itself active once it has its certificate. Only the leader knows whether it has a session, and a vote.
    private static void awaitMember(
            ClusterContext clusterContext,
            ClusterClient manager,
            Machine machine,
            String id,
            boolean asManager)
            throws InterruptedException {
        try {
            new AccessWiring(clusterContext)
                    .polling()
                    .require(
                            machine.name() + (asManager ? " votes as a manager" : " is ready"),
                            CoreProblem.DEADLINE,
                            () -> {
                                NodeSummary node = manager.nodes().require(id);
                                return asManager ? node.manager() : node.ready();
                            });
        } catch (BeltException.StillRunning e) {
            throw e.withRemedy("belt logs --unit beltd " + machine.name());
        }
    }
}
