package belt.operations.access.api;

import belt.client.ClusterClient;
import belt.client.Credentials;
import belt.client.NodeSummary;
import belt.client.Read;
import belt.client.Snapshot;
import belt.client.link.Patience;
import belt.core.BeltException;
import belt.operations.access.ssh.ApiRoutes;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The APIs of a cluster's machines, and which of them to ask: the nodes given with `--host`, else the active node,
/// else any that answers. A command has one, which its end closes.
public final class Apis implements Connections.Kept {
    /// A machine whose API answered.
    ///
    /// @param standing the node's report of its own role
    public record Reached(Machine machine, ClusterClient client, ClusterClient.Standing standing) {
        public boolean manager() {
            return standing.manager();
        }

        public String membership() {
            return standing.membership();
        }

        /// Whether the node can answer for the cluster now, without waiting for a leader election.
        boolean decides() {
            return standing.manager() && !standing.leaderless();
        }

        /// The lower, the more it knows about the cluster.
        int rank() {
            return decides() ? 0 : manager() ? 1 : 2;
        }
    }

    /// The nodes to which the search for a manager is limited.
    ///
    /// @param selectors given with `--host`; empty for any node
    /// @param ownAddress the address of the node that belt itself runs on
    /// @param managersOnly whether the firewall is expected to block the workers, as for a pipeline
    /// @param knownManagers the names of the managers when the cluster directory was last synchronized
    public record Targets(
            List<String> selectors,
            Optional<String> ownAddress,
            boolean managersOnly,
            Supplier<List<String>> knownManagers) {}

    /// In a larger cluster, another round trip for a few nodes takes less time than the list of all.
    private static final int MAX_NODES_READ_AHEAD = 100;

    private final ClusterState cluster;
    private final ApiClients clients;
    private final Targets targets;
    private final ApiCandidates candidates;
    private final NodePings pings;
    private final ManagerChoice choice;
    private final ManagerFailover failover;

    public Apis(
            ClusterState cluster,
            ApiClients clients,
            Targets targets,
            Supplier<NodeSelection> selection,
            Function<Machine, List<String>> expiryWarnings,
            Polling polling,
            Reporter out) {
        this.cluster = cluster;
        this.clients = clients;
        this.targets = targets;
        this.candidates = new ApiCandidates(cluster, targets, selection);
        this.pings = new NodePings(clients, targets, candidates, out);
        this.choice = new ManagerChoice(cluster, clients, candidates, pings, expiryWarnings, out);
        this.failover = new ManagerFailover(choice, polling);
    }

    /// The port of the API: `BELT_API_PORT` where nodes are reached through a port mapping.
    public int port() {
        return clients.port();
    }

    /// The address by which the operator reaches a machine's API.
    ///
    /// @throws BeltException.Unreachable if it has none
    public static String address(Machine machine) {
        if (machine.addresses().isEmpty()) {
            throw new BeltException.Unreachable(
                            SwarmProblem.NOBODY_ANSWERS, machine.name() + " has no address")
                    .withRemedy("belt ls");
        }
        return machine.addresses().getFirst();
    }

    /// A machine's API. Nothing is sent yet. A server behind a router may be reached through SSH, as a node
    /// that joined by itself is. Requests to a stopped machine say that it is.
    public ClusterClient of(Machine machine) {
        return clients.client(machine, clients.hasSocket(machine));
    }

    /// A node's API, for its containers and volumes. A pipeline reaches workers through a manager.
    public ClusterClient ofNode(NodeSummary node) throws InterruptedException {
        return ofNode(node, machineNodes(manager().client(), List.of(node.hostname())));
    }

    /// The same, with machines that have been looked up already.
    public ClusterClient ofNode(NodeSummary node, MachineNodes machines) {
        return targets.managersOnly() && !node.manager()
                ? clients.relayed(this, node, machines.findMachine(node))
                : of(machines.requireMachine(node));
    }

    /// Where a docker client reaches a machine until this is closed: `tcp://HOST:PORT` with TLS, or `unix://PATH` without.
    ///
    /// @throws BeltException.Unreachable if it is stopped, or neither has a certificate nor lets the operator log in
    public String dockerHost(Machine machine) throws InterruptedException {
        return clients.dockerHost(machine);
    }

    /// The operator's certificate, renewed if that is due.
    public Credentials credentials() {
        return clients.certificate().credentials();
    }

    /// The machine whose engine a docker command is about. Always the same one, whether it answers or not: a command
    /// must not remove things on another node.
    public Machine forEngine() {
        return candidates.forEngine();
    }

    /// The node that this belt runs on, as the controller of groups. A cloud's firewall keeps it from the managers' public addresses.
    public Optional<Machine> findOwnNode() {
        return candidates.findOwnNode();
    }

    /// The best that answers of these machines: a manager with a leader, another manager, any node.
    ///
    /// @param machines in the order of preference
    public Optional<Reached> findBest(List<Machine> machines, Patience patience)
            throws InterruptedException {
        return pings.findBest(findOwnNode().map(List::of).orElse(machines), patience);
    }

    /// Those of these machines whose API answers, first the managers that know a leader, then the other managers. None
    /// where the cluster has no certificates yet.
    public List<Reached> answering(List<Machine> machines) throws InterruptedException {
        return pings.answering(machines);
    }

    public List<Reached> answering(List<Machine> machines, Patience patience)
            throws InterruptedException {
        return pings.answering(machines, _ -> patience);
    }

    /// The same with {@link #promptPatience(boolean)}.
    public List<Reached> answering(List<Machine> machines, Predicate<Machine> down)
            throws InterruptedException {
        return pings.answering(machines, machine -> promptPatience(down.test(machine)));
    }

    /// Looks for all managers among these machines without the help of a leader.
    ///
    /// @param earlier other machines that have already responded
    public ManagerCensus census(List<Machine> machines, List<Reached> earlier)
            throws InterruptedException {
        return ManagerCensus.take(candidates, pings, machines, earlier);
    }

    /// As {@link #answering}, for machines that are probably broken: each gets only a few seconds.
    public List<Reached> answeringPromptly(List<Machine> machines, Predicate<Machine> down)
            throws InterruptedException {
        return pings.answeringPromptly(machines, down);
    }

    /// For a trivial request that tests whether one of many nodes hangs.
    public Patience promptPatience() {
        return Patience.of(ApiWaits.CONNECT, promptTimeout());
    }

    /// @param down whether the node is down. It then gets a fifth of the time, because it may only be cut off from the managers
    public Patience promptPatience(boolean down) {
        Duration brief = promptTimeout().dividedBy(5);
        return down ? Patience.of(brief, brief) : promptPatience();
    }

    public Duration promptTimeout() {
        return clients.promptTimeout();
    }

    /// The machines on record.
    public List<Machine> machines() {
        return cluster.inventory().machines();
    }

    /// Whether the command runs with a pipeline's credential.
    public boolean isPipeline() {
        return targets.managersOnly();
    }

    /// False until the cluster has certificates.
    public boolean hasCredentials() {
        return clients.certificate().isAvailable();
    }

    /// A manager among the few machines that most likely are one, without waiting for any other.
    public Optional<Reached> findLikelyManager() throws InterruptedException {
        return hasCredentials() ? pings.findManager(candidates.likely()) : Optional.empty();
    }

    /// Where a machine's TLS port is reached now. A tunnel is opened if the machine is behind a router.
    public ApiRoutes.Place place(Machine machine) {
        return clients.place(machine);
    }

    /// The machine that a docker command about the cluster goes to. For the active one only the connection is tested:
    /// docker itself reports the rest.
    public Machine forCluster() throws InterruptedException {
        return choice.forCluster();
    }

    /// A manager to ask about the cluster. If it is demoted, its client asks another one.
    ///
    /// @throws BeltException.Unreachable if no node answers, or none that answers is a manager
    /// @throws BeltException.Refused if the manager is one of the {@link OutdatedNodes}
    public Reached manager() throws InterruptedException {
        return failover.manager();
    }

    /// Like {@link #manager}, but without a new search while the last manager keeps responding. For a series of requests that change no machine.
    public ClusterClient recentManager() throws InterruptedException {
        return failover.recentManager();
    }

    /// Begins the command's {@link Snapshot}, which the next search for a manager reads. It ends when it is closed, and before any change,
    /// {@link Polling} or confirmation.
    public Snapshot readAhead(List<Read> reads) {
        boolean large = machines().size() > MAX_NODES_READ_AHEAD;
        clients.snapshot()
                .begin(reads.stream().filter(read -> !(large && read.growsWithNodes())).toList());
        return clients.snapshot();
    }

    /// Makes a change that may be made twice, and repeats it if the managers elect a leader meanwhile. The first attempt is made
    /// even if the command was interrupted.
    ///
    /// @param what its result in words: `node1 gets tasks again`
    public void changeThroughElections(String what, Consumer<ClusterClient> change)
            throws InterruptedException {
        failover.changeThroughElections(what, change);
    }

    /// The mapping between the inventory's machines and these nodes.
    public MachineNodes machineNodes(List<NodeSummary> nodes) {
        return MachineNodes.of(cluster, nodes);
    }

    /// The same for the nodes with these names.
    public MachineNodes machineNodes(ClusterClient manager, List<String> names) {
        return MachineNodes.lookUp(cluster, manager, names);
    }

    /// As {@link MachineNodes#find}.
    public Optional<NodeSummary> findNode(ClusterClient manager, String name) {
        return MachineNodes.lookUp(cluster, manager, List.of(name)).find(name);
    }

    /// Records the ids of the nodes that machines have become.
    public void recordNodes(Map<Machine, String> ids) {
        cluster.inventory().nodeIds().record(ids);
    }

    /// The machine of a node.
    ///
    /// @throws BeltException.NotFound if the inventory has none
    public Machine requireMachine(NodeSummary node) throws InterruptedException {
        return MachineNodes.lookUp(cluster, manager().client(), List.of(node.hostname()))
                .requireMachine(node);
    }

    /// Whether a machine is reachable, but refuses connections to its API's port: beltd does not run, or has no certificate.
    public boolean refuses(Machine machine) {
        return clients.refuses(machine);
    }

    @Override
    public void end() {
        clients.close();
    }
}
