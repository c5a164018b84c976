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
import belt.model.Availability;
import belt.model.Role;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.ManagerPlace;
import belt.operations.access.api.Polling;
import belt.operations.access.api.SwarmProblem;
import belt.operations.access.ssh.ClusterSsh;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Joins nodes to a cluster over the nodes' own APIs: the token is never on a command line.
public final class Joiner {
    private final ClusterState cluster;
    private final Apis apis;
    private final JoinNetwork network;
    private final ClusterPool clusterPool;
    private final ClusterSsh ssh;
    private final Polling polling;
    private final int parallel;
    private Map<String, Availability> availability = Map.of();

    public Joiner(
            ClusterState cluster,
            Apis apis,
            JoinNetwork network,
            ClusterPool clusterPool,
            ClusterSsh ssh,
            Polling polling,
            int parallel) {
        this.cluster = cluster;
        this.apis = apis;
        this.network = network;
        this.clusterPool = clusterPool;
        this.ssh = ssh;
        this.polling = polling;
        this.parallel = parallel;
    }

    /// A copy whose machines join with this availability, by name. Other machines join as active nodes.
    public Joiner withAvailability(Map<String, Availability> initial) {
        var copy = new Joiner(cluster, apis, network, clusterPool, ssh, polling, parallel);
        copy.availability = Map.copyOf(initial);
        return copy;
    }

    /// Joins machines to the cluster of a manager. A machine that is in it already is no failure.
    ///
    /// @param asManager managers join sequentially, because each changes the quorum
    /// @return one outcome a machine: a message about it
    public List<Outcome<String>> join(
            Machine manager, List<Machine> machines, boolean asManager, Progress progress)
            throws InterruptedException {
        progress.expect(machines.size());
        return join(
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

    public List<Outcome<String>> join(
            Machine manager,
            List<Machine> machines,
            boolean asManager,
            Consumer<Outcome<String>> arrived)
            throws InterruptedException {
        List<NodeSummary> nodes = apis.of(manager).nodes().list();
        SiteSurvey sites = network.prepareSites(nodes, machines, asManager);
        Invitation invitation = invitation(apis.of(manager), nodes, sites, asManager);
        network.openFirewalls(apis.of(manager), apis.machineNodes(nodes), machines, asManager);
        var used = new ConcurrentLinkedQueue<UsedRange>();
        var ids = new ConcurrentHashMap<Machine, String>();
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
                                    String result =
                                            join(
                                                    apis.of(manager),
                                                    client,
                                                    machine,
                                                    before,
                                                    invitation);
                                    ids.put(machine, client.system().node().id());
                                    return result;
                                }
                            }));
        }

        List<Outcome<String>> outcomes = new Fanout(asManager ? 1 : parallel).run(jobs, arrived);
        apis.recordNodes(ids);
        clusterPool.warn(apis.of(manager), used);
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

    private Invitation invitation(
            ClusterClient manager, List<NodeSummary> nodes, SiteSurvey sites, boolean asManager) {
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
                ManagerPlace.of(cluster, nodes),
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
                .withDetail("it must leave that cluster before it can join")
                .withRemedy("belt swarm leave " + (node.manager() ? "-f " : "") + machine.name());
    }

    private String join(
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
                awaitMember(manager, machine, before.id(), true);
            }
            String hint =
                    invitation.asManager() && !before.manager()
                            ? " belt node promote " + machine.name() + " makes it a manager"
                            : "";
            return "This node is already part of this swarm as a " + before.role() + "." + hint;
        }
        boolean settled;
        try {
            settled =
                    api.membership()
                            .join(
                                    invitation.managersFor(machine),
                                    invitation.token(),
                                    "",
                                    availability.getOrDefault(machine.name(), Availability.ACTIVE));
        } catch (BeltException e) {
            throw new SilentManagers(invitation.sites().siteOf(machine), invitation.places())
                    .find(ssh, machine)
                    .orElse(e);
        }
        if (!settled || invitation.asManager()) {
            awaitMember(manager, machine, api.system().node().id(), invitation.asManager());
        }
        return "This node joined a swarm as a " + (invitation.asManager() ? "manager." : "worker.");
    }

    /// A node calls itself active once it has its certificate. Only the leader knows whether it has a session, and a vote.
    private void awaitMember(ClusterClient manager, Machine machine, String id, boolean asManager)
            throws InterruptedException {
        try {
            polling.require(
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
