package belt.operations.access.api;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.Credentials;
import belt.client.NodeSummary;
import belt.client.link.Patience;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Deadline;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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
        private boolean decides() {
            return standing.manager() && !standing.leaderless();
        }

        /// The lower, the more it knows about the cluster.
        private int rank() {
            return decides() ? 0 : manager() ? 1 : 2;
        }
    }

    /// The nodes to which the search for a manager is limited.
    ///
    /// @param selectors given with `--host`; empty for any node
    /// @param ownAddress the address of the node that belt itself runs on
    /// @param managersOnly whether the firewall is expected to block the workers, as for a pipeline
    public record Targets(
            List<String> selectors, Optional<String> ownAddress, boolean managersOnly) {}

    private static final Duration HEAD_START = Duration.ofSeconds(1);

    private static final int MAX_PARALLEL = 16;
    private static final Duration RECENT = Duration.ofSeconds(1);

    private record Recent(ClusterClient client, Deadline until) {}

    private final ClusterState cluster;
    private final ApiClients clients;
    private final Targets targets;
    private final Supplier<NodeSelection> selection;
    private final Function<Machine, List<String>> expiryWarnings;
    private final Polling polling;
    private final Reporter out;

    private volatile @Nullable Recent recent;
    private boolean silenceSaid;
    private boolean expiryChecked;

    /// The manager that the last search found, which the next one asks first: each needless handshake slows slow machines more.
    private volatile String lastFound = "";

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
        this.selection = selection;
        this.expiryWarnings = expiryWarnings;
        this.polling = polling;
        this.out = out;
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

    /// A machine's API. Nothing is sent yet, except to a server behind a router: that may be reached through SSH, as a node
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

    /// A read-only client for a machine's TLS port that uses other credentials. The caller closes it.
    public ClusterClient probe(Machine machine, Credentials credentials) {
        return clients.probe(machine, credentials);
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

    /// A manager to ask about the cluster. If it is demoted, its client asks another one.
    ///
    /// @throws BeltException.Unreachable if no node answers, or none that answers is a manager
    public Reached manager() throws InterruptedException {
        recent = null;
        Reached found = searchManager();
        ClusterClient client = withFallback(found, List.of());
        if (found.decides()) {
            recent = new Recent(client, Deadline.in(RECENT));
        }
        return new Reached(found.machine(), client, found.standing());
    }

    /// Like {@link #manager}, but without a new search if one has just succeeded. For a series of requests that change no machine.
    public ClusterClient recentManager() throws InterruptedException {
        Recent known = recent;
        return known == null || known.until().passed() ? manager().client() : known.client();
    }

    /// @param refused the names of the machines that have already refused the request
    private ClusterClient withFallback(Reached manager, List<String> refused) {
        var asked = new ArrayList<>(refused);
        asked.add(manager.machine().name());
        return manager.client().orElse(() -> nextManager(asked));
    }

    /// A node that was just demoted can still report that it is a manager, so the other machines are preferred.
    private ClusterClient nextManager(List<String> refused) {
        try {
            Optional<Reached> other = findOtherManager(refused);
            return withFallback(other.isPresent() ? other.get() : searchManager(), refused);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BeltException.OperationFailed(
                    CoreProblem.INTERRUPTED, "interrupted while looking for a manager", e);
        }
    }

    private Optional<Reached> findOtherManager(List<String> refused) throws InterruptedException {
        var others = new ArrayList<>(everybody());
        others.removeIf(machine -> refused.contains(machine.name()));
        if (others.isEmpty() || findOwnNode().isPresent()) {
            return Optional.empty();
        }
        String last = lastFound;
        others.sort(Comparator.comparing(machine -> !machine.name().equals(last)));
        Duration headStart = others.getFirst().name().equals(last) ? HEAD_START : Duration.ZERO;
        Optional<Reached> found = new Search().run(others, headStart).filter(Reached::manager);
        if (found.isPresent() && !found.get().machine().name().equals(last)) {
            String name = found.get().machine().name();
            out.say(refused.getLast() + " is not available as a manager: using " + name);
            lastFound = name;
        }
        return found;
    }

    /// The node that this belt runs on, as the controller of groups. A cloud's firewall keeps it from the managers' public addresses.
    public Optional<Machine> findOwnNode() {
        return targets.ownAddress()
                .map(address ->
                        Machine.named(address, address, "generic", cluster.name())
                                .addresses(List.of(address))
                                .state(MachineState.ACTIVE, null)
                                .build());
    }

    private Reached searchManager() throws InterruptedException {
        Optional<Machine> own = findOwnNode();
        if (own.isPresent()) {
            ClusterClient client = clients.client(own.get(), false);
            return new Reached(own.get(), client, client.ping());
        }
        Reached first = reach(HEAD_START);
        if (first.manager()) {
            return first;
        }
        if (first.standing().worker()) {
            Optional<Reached> manager =
                    new Search().run(everybody(), Duration.ZERO).filter(Reached::manager);
            if (manager.isPresent()) {
                String other = manager.get().machine().name();
                out.say(first.machine().name() + " is a worker: using " + other);
                return manager.get();
            }
        }
        String detail =
                first.machine().name()
                        + " is responding, but its membership state is "
                        + first.membership();
        var problem =
                new BeltException.Unreachable(
                                SwarmProblem.NO_MANAGER,
                                "no manager of " + cluster.name() + " is responding")
                        .withDetail(detail);
        String name = first.machine().name();
        throw problem.withRemedy(
                first.standing().inactive()
                        ? "belt init " + name
                        : first.standing().locked()
                                ? "belt --host " + name + " docker swarm unlock"
                                : "belt ls");
    }

    /// Makes a change that may be made twice, and repeats it if the managers elect a leader meanwhile. The first attempt is made
    /// even if the command was interrupted.
    ///
    /// @param what its result in words: `node1 gets tasks again`
    public void changeThroughElections(String what, Consumer<ClusterClient> change)
            throws InterruptedException {
        try {
            change.accept(manager().client());
        } catch (BeltException.Unreachable e) {
            if (e.code() != ClientProblem.NO_LEADER) {
                throw e;
            }
            polling.require(
                    what,
                    CoreProblem.DEADLINE,
                    () -> {
                        change.accept(manager().client());
                        return true;
                    });
        }
    }

    /// The machine whose engine a docker command is about. Always the same one, whether it answers or not: a command
    /// must not remove things on another node.
    public Machine forEngine() {
        return active().or(() ->
                        cluster.inventory().machines().stream()
                                .filter(machine -> !machine.addresses().isEmpty())
                                .findFirst())
                .orElseThrow(this::noMachines);
    }

    /// The machine that a docker command about the cluster goes to. For the active one only the connection is tested:
    /// docker itself reports the rest.
    public Machine forCluster() throws InterruptedException {
        Optional<Machine> active = active();
        if (active.isPresent() && clients.knock(active.get())) {
            return active.get();
        }
        // the head start of the active one is over
        return reach(active.isPresent() ? Duration.ZERO : HEAD_START).machine();
    }

    private Optional<Machine> active() {
        return cluster.activeHost().flatMap(this::findMachine);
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

    /// The machine of this name in the cluster's inventory.
    public Optional<Machine> findMachine(String name) {
        return cluster.inventory().machines().stream()
                .filter(machine -> machine.name().equals(name))
                .findFirst();
    }

    /// Whether a machine is reachable, but refuses connections to its API's port: beltd does not run, or has no certificate.
    public boolean refuses(Machine machine) {
        return clients.refuses(machine);
    }

    /// A node that answers: the first manager in the order of preference, those that know a leader before the others;
    /// else the first node that answers at all.
    ///
    /// @param headStart how long only the preferred one is waited for
    private Reached reach(Duration headStart) throws InterruptedException {
        var candidates = new ArrayList<>(candidates());
        String last = lastFound;
        candidates.sort((a, b) -> Boolean.compare(b.name().equals(last), a.name().equals(last)));
        var search = new Search();
        Reached found =
                search.run(candidates, headStart)
                        .orElseThrow(() -> nobody(candidates, search.responder.silent()));
        Machine first = candidates.getFirst();
        boolean other = !found.machine().name().equals(first.name());
        boolean active = cluster.activeHost().filter(first.name()::equals).isPresent();
        BeltException why = search.responder.silent().get(first.name());
        if (other && active && !silenceSaid && !search.responder.answered(first)) {
            silenceSaid = true;
            out.say(
                    "the active node "
                            + first.name()
                            + (why == null
                                    ? " has not responded yet"
                                    : " is not responding (" + why.getMessage() + ")")
                            + ": using "
                            + found.machine().name());
        }
        lastFound = found.decides() ? found.machine().name() : "";
        warnOfExpiry(found.machine());
        return found;
    }

    /// One search for a manager. Pings that are still open at its end are given up in silence.
    private final class Search {
        private volatile boolean over;
        private final FirstResponder<Reached> responder =
                new FirstResponder<>(
                        machine -> pinged(machine, clients.patience(machine, () -> !over)),
                        Reached::rank);

        Optional<Reached> run(List<Machine> machines, Duration headStart)
                throws InterruptedException {
            try {
                return responder.run(machines, headStart);
            } finally {
                over = true;
            }
        }
    }

    /// The best that answers of these machines: a manager with a leader, another manager, any node.
    ///
    /// @param machines in the order of preference
    public Optional<Reached> findBest(List<Machine> machines, Patience patience)
            throws InterruptedException {
        List<Machine> asked = findOwnNode().map(List::of).orElse(machines);
        return new FirstResponder<Reached>(machine -> pinged(machine, patience), Reached::rank)
                .run(asked, Duration.ofMillis(HEAD_START.toMillis() / 2));
    }

    /// Once for each command.
    private void warnOfExpiry(Machine machine) {
        if (!expiryChecked) {
            expiryChecked = true;
            expiryWarnings.apply(machine).forEach(out::warn);
        }
    }

    /// Logs in only to nodes that the operator has named: thousands of workers may have joined by themselves, and every
    /// manager has a certificate.
    private Reached pinged(Machine machine, Patience patience) {
        boolean named = !targets.selectors().isEmpty();
        ClusterClient client = clients.client(machine, named && clients.hasSocket(machine));
        return new Reached(machine, client, client.ping(patience));
    }

    /// Those of these machines whose API answers, first the managers that know a leader, then the other managers. None
    /// where the cluster has no certificates yet.
    public List<Reached> answering(List<Machine> machines) throws InterruptedException {
        if (machines.isEmpty() || !clients.certificate().isAvailable()) {
            return List.of();
        }
        var reached = new ArrayList<Reached>();
        for (Outcome<Reached> outcome : new Fanout(MAX_PARALLEL).run(pings(machines))) {
            switch (outcome) {
                case Outcome.Done<Reached>(_, var value) -> reached.add(value);
                case Outcome.Failed<Reached>(var node, var problem) ->
                        out.detail(node + ": " + problem.getMessage());
            }
        }
        reached.sort(Comparator.comparingInt(Reached::rank));
        return reached;
    }

    private List<Machine> candidates() throws InterruptedException {
        List<String> asked = targets.selectors();
        if (!asked.isEmpty()) {
            return selection.get().of(asked);
        }
        List<Machine> all = everybody();
        if (all.isEmpty()) {
            throw noMachines();
        }
        return all;
    }

    private BeltException noMachines() {
        return new BeltException.NotFound(
                        SwarmProblem.NO_MACHINES, "cluster " + cluster.name() + " has no machines")
                .withRemedy("belt create 512mb 'node[1:4]'");
    }

    /// All machines that have an address, the active one first.
    private List<Machine> everybody() {
        var all = new ArrayList<Machine>();
        active().ifPresent(all::add);
        String first = all.isEmpty() ? "" : all.getFirst().name();
        cluster.inventory().machines().stream()
                .filter(machine -> !machine.addresses().isEmpty() && !machine.name().equals(first))
                .forEach(all::add);
        return all;
    }

    private List<Fanout.Job<Reached>> pings(List<Machine> machines) {
        return machines.stream()
                .map(machine ->
                        new Fanout.Job<>(
                                machine.name(),
                                () -> pinged(machine, clients.briefPatience(machine))))
                .toList();
    }

    private BeltException nobody(List<Machine> candidates, Map<String, BeltException> reasons) {
        String some =
                String.join(
                        "; ",
                        reasons.entrySet().stream()
                                .limit(3)
                                .map(each -> withName(each.getKey(), each.getValue()))
                                .toList());
        String who =
                candidates.size() == 1
                        ? candidates.getFirst().name() + " is not responding"
                        : "none of the "
                                + candidates.size()
                                + " machines of "
                                + cluster.name()
                                + " is responding";
        return new BeltException.Unreachable(SwarmProblem.NOBODY_ANSWERS, who)
                .withDetail(some)
                .withRemedy(
                        reasons.values().stream()
                                .flatMap(reason -> reason.remedy().stream())
                                .findFirst()
                                .orElse("belt ls"));
    }

    private static String withName(String machine, BeltException reason) {
        String message = String.valueOf(reason.getMessage());
        return message.startsWith(machine + " ") ? message : machine + " " + message;
    }

    @Override
    public void end() {
        clients.close();
    }
}
