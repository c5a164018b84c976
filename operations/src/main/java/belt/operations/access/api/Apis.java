package belt.operations.access.api;

import belt.client.ChangePolicy;
import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.Credentials;
import belt.client.link.Link;
import belt.client.link.Patience;
import belt.client.link.Route;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.model.group.GroupLabels;
import belt.operations.access.certificate.CertificateInspector;
import belt.operations.access.ssh.ApiRoutes;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.Access;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.SecretWords;
import belt.pki.curve.QuickCurve;
import belt.provider.IpAddress;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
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

    private static final Duration HEAD_START = Duration.ofSeconds(1);
    private static final int KNOCK_MILLIS = 1000;
    private static final int MAX_PARALLEL = 16;

    private final Invocation invocation;
    private final ClusterState cluster;
    private final boolean needsEach;
    private final ApiWaits waits;
    private final Map<Key, ClusterClient> clients = new ConcurrentHashMap<>();
    private final ApiRoutes routes;
    private final StoppedMachines stopped;
    private @Nullable Credentials credentials;
    private boolean silenceSaid;
    private boolean expiryChecked;

    /// The manager that the last search found, which the next one asks first: each needless handshake slows slow machines more.
    private volatile String lastFound = "";

    private Apis(Invocation invocation, ClusterState cluster, boolean needsEach) {
        this.needsEach = needsEach;
        this.waits = new ApiWaits(invocation);
        this.invocation = invocation;
        this.cluster = cluster;
        this.routes = new ApiRoutes(invocation, cluster);
        this.stopped = new StoppedMachines(invocation, cluster);
    }

    public static Apis of(ClusterContext context) {
        return of(context, context.cluster());
    }

    public static Apis of(Invocation invocation, ClusterState cluster) {
        return shared(invocation, cluster, true);
    }

    /// For those who only look, and can do without any one node: one that hangs is passed over after a minute.
    public static Apis watching(Invocation invocation, ClusterState cluster) {
        return shared(invocation, cluster, false);
    }

    /// What a part of a command may differ in, so that it cannot use the others' connections.
    ///
    /// @param certified when the operator's certificate was written: the command may have replaced it
    private record Use(
            Path cluster,
            Reporter out,
            Access access,
            List<String> command,
            boolean needsEach,
            long certified) {}

    private static Apis shared(Invocation invocation, ClusterState cluster, boolean needsEach) {
        long certified = cluster.certificates().resolve("cert.pem").toFile().lastModified();
        return invocation
                .connections()
                .of(
                        new Use(
                                cluster.folder(),
                                invocation.out(),
                                invocation.access(),
                                invocation.command(),
                                needsEach,
                                certified),
                        Apis.class,
                        () -> new Apis(invocation, cluster, needsEach));
    }

    /// The port of the API: `BELT_API_PORT` where nodes are reached through a port mapping.
    public static int port(Invocation invocation) {
        return Nodes.apiPort(invocation);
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
        return client(machine, routes.hasSocket(machine));
    }

    /// What makes a client another one: a start may give a machine another address.
    private record Key(String name, ApiRoutes.Place place, boolean stopped, boolean socket) {}

    private ClusterClient client(Machine machine, boolean socket) {
        Credentials own = credentials();
        ApiRoutes.Place place = place(machine);
        Route route =
                direct ->
                        open(machine, socket ? () -> routes.portOrSocket(machine, direct) : direct);
        return clients.computeIfAbsent(
                new Key(machine.name(), place, StoppedMachines.isRecorded(machine), socket),
                _ ->
                        ClusterClient.of(
                                own,
                                place.host(),
                                place.port(),
                                route,
                                waits.of(machine.name(), needsEach, () -> true),
                                new ChangePolicy(
                                        invocation.access().writes(),
                                        "belt "
                                                + String.join(
                                                        " ",
                                                        SecretWords.forOthers(
                                                                invocation.command())))));
    }

    /// A stopped machine at a cloud may have lost its address, and a connection would wait for its timeout. Elsewhere the
    /// provider is asked only to explain a failure.
    private Link open(Machine machine, Route.Direct way) throws IOException {
        if (!machine.network().site().isEmpty()) {
            stopped.requireRunning(machine);
        }
        try {
            return way.open();
        } catch (IOException e) {
            stopped.requireRunning(machine);
            throw e;
        }
    }

    private ApiRoutes.Place place(Machine machine) {
        if (machine.addresses().isEmpty()) {
            stopped.requireRunning(machine);
        }
        return routes.through(machine)
                .orElseGet(() -> new ApiRoutes.Place(address(machine), port(invocation)));
    }

    /// Where a docker client reaches a machine until this is closed: `tcp://HOST:PORT` with TLS, or `unix://PATH` without.
    ///
    /// @throws BeltException.Unreachable if it is stopped, or neither has a certificate nor lets the operator log in
    public String dockerHost(Machine machine) throws InterruptedException {
        stopped.requireRunning(machine);
        if (routes.hasSocket(machine) && refuses(machine)) {
            return "unix://" + routes.socketFile(machine);
        }
        ApiRoutes.Place place = place(machine);
        return "tcp://" + IpAddress.withPort(place.host(), place.port());
    }

    /// The operator's certificate, renewed where more than half of its life has passed and the CA's key is at hand.
    public synchronized Credentials credentials() {
        if (credentials == null) {
            QuickCurve.register();
            Credentials read = hasCertificate() ? stored() : null;
            if (read == null || aged(read.certificate())) {
                read = renewed(read);
            }
            credentials = read;
        }
        return credentials;
    }

    private Credentials stored() {
        try {
            return Credentials.read(cluster.certificates());
        } catch (BeltException.MissingCredentials e) {
            throw canRenew() ? e.withRemedy("belt cert renew") : e;
        }
    }

    private Credentials renewed(@Nullable Credentials old) {
        if (!canRenew()) {
            return old == null ? Credentials.read(cluster.certificates()) : old;
        }
        var keys = new ClusterKeys(cluster, invocation.environment().clock());
        String user = System.getProperty("user.name", "operator");
        if (!invocation.access().writes()) {
            return keys.withPassingCertificate(user, Credentials::read);
        }
        keys.ensureClientCertificate(user);
        return Credentials.read(cluster.certificates());
    }

    private boolean hasCertificate() {
        return Files.exists(cluster.folder().resolve("certs/cert.pem"));
    }

    private boolean canRenew() {
        return Files.isWritable(cluster.folder().resolve("pki/ca-key.pem"));
    }

    private boolean aged(X509Certificate certificate) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        return invocation.environment().clock().instant().isAfter(ClusterKeys.halfway(from, until));
    }

    /// A manager to ask about the cluster. If it is demoted, its client asks another one.
    ///
    /// @throws BeltException.Unreachable if no node answers, or none that answers is a manager
    public Reached manager() throws InterruptedException {
        Reached found = searchManager();
        return new Reached(
                found.machine(), found.client().orElse(this::nextManager), found.standing());
    }

    private ClusterClient nextManager() {
        try {
            return searchManager().client();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BeltException.OperationFailed(
                    CoreProblem.INTERRUPTED, "interrupted while a manager was looked for", e);
        }
    }

    /// The node that this belt runs on, as the controller of groups. A cloud's firewall keeps it from the managers' public addresses.
    public Optional<Machine> findOwnNode() {
        return invocation
                .environment()
                .variable(GroupLabels.OWN_NODE)
                .map(address ->
                        Machine.named(address, address, "generic", cluster.name())
                                .addresses(List.of(address))
                                .state(MachineState.ACTIVE, null)
                                .build());
    }

    private Reached searchManager() throws InterruptedException {
        Optional<Machine> own = findOwnNode();
        if (own.isPresent()) {
            ClusterClient client = client(own.get(), false);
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
                invocation.out().say(first.machine().name() + " is a worker: asking " + other);
                return manager.get();
            }
        }
        String detail =
                first.machine().name() + " answers, its membership is " + first.membership();
        var problem =
                new BeltException.Unreachable(
                                SwarmProblem.NO_MANAGER,
                                "no manager of " + cluster.name() + " answers")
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
            new Polling(invocation)
                    .require(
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
        if (active.isPresent() && knock(active.get())) {
            return active.get();
        }
        // the head start of the active one is over
        return reach(active.isPresent() ? Duration.ZERO : HEAD_START).machine();
    }

    private Optional<Machine> active() {
        return cluster.activeHost().flatMap(this::findMachine);
    }

    /// The machine of this name in the cluster's inventory.
    public Optional<Machine> findMachine(String name) {
        return cluster.inventory().machines().stream()
                .filter(machine -> machine.name().equals(name))
                .findFirst();
    }

    /// Whether a machine is reachable, but refuses connections to its API's port: beltd does not run, or has no certificate.
    public boolean refuses(Machine machine) {
        try (var socket = new Socket()) {
            ApiRoutes.Place place = place(machine);
            socket.connect(new InetSocketAddress(place.host(), place.port()), 3000);
            return false;
        } catch (ConnectException _) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private boolean knock(Machine machine) {
        if (machine.addresses().isEmpty() || StoppedMachines.isRecorded(machine)) {
            return false;
        }
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address(machine), port(invocation)), KNOCK_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// A node that answers: the first manager in the order of preference, those that know a leader before the others;
    /// else the first node that answers at all.
    ///
    /// @param headStart how long only the preferred one is waited for
    private Reached reach(Duration headStart) throws InterruptedException {
        var candidates = new ArrayList<>(candidates());
        String last = lastFound;
        candidates.sort(Comparator.comparing(each -> !each.name().equals(last)));
        var search = new Search();
        Reached found =
                search.run(candidates, headStart)
                        .orElseThrow(() -> nobody(candidates, search.responder.silent()));
        Machine first = candidates.getFirst();
        boolean other = !found.machine().equals(first);
        boolean active = cluster.activeHost().filter(first.name()::equals).isPresent();
        BeltException why = search.responder.silent().get(first.name());
        if (other && active && !silenceSaid && !search.responder.answered(first)) {
            silenceSaid = true;
            invocation
                    .out()
                    .say(
                            "the active node "
                                    + first.name()
                                    + (why == null
                                            ? " has not answered yet"
                                            : " does not answer (" + why.getMessage() + ")")
                                    + ": asking "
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
                        machine ->
                                pinged(machine, waits.of(machine.name(), needsEach, () -> !over)),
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
            new CertificateInspector(ClusterContext.of(invocation, cluster))
                    .warnings(List.of(machine))
                    .forEach(invocation.out()::warn);
        }
    }

    /// Logs in only to nodes that the operator has named: thousands of workers may have joined by themselves, and every
    /// manager has a certificate.
    private Reached pinged(Machine machine, Patience patience) {
        boolean named = !invocation.selection().nodes().isEmpty();
        ClusterClient client = client(machine, named && routes.hasSocket(machine));
        return new Reached(machine, client, client.ping(patience));
    }

    /// Those of these machines whose API answers, first the managers that know a leader, then the other managers. None
    /// where the cluster has no certificates yet.
    public List<Reached> answering(List<Machine> machines) throws InterruptedException {
        if (machines.isEmpty() || !hasCertificate() && !canRenew()) {
            return List.of();
        }
        var reached = new ArrayList<Reached>();
        for (Outcome<Reached> outcome : new Fanout(MAX_PARALLEL).run(pings(machines))) {
            switch (outcome) {
                case Outcome.Done<Reached>(_, var value) -> reached.add(value);
                case Outcome.Failed<Reached>(var node, var problem) ->
                        invocation.out().detail(node + ": " + problem.getMessage());
            }
        }
        reached.sort(Comparator.comparingInt(Reached::rank));
        return reached;
    }

    private List<Machine> candidates() throws InterruptedException {
        List<String> asked = invocation.selection().nodes();
        if (!asked.isEmpty()) {
            return NodeSelection.of(invocation, asked);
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
        cluster.inventory().machines().stream()
                .filter(machine -> !machine.addresses().isEmpty() && !all.contains(machine))
                .forEach(all::add);
        return all;
    }

    private List<Fanout.Job<Reached>> pings(List<Machine> machines) {
        return machines.stream()
                .map(machine ->
                        new Fanout.Job<>(
                                machine.name(),
                                () -> pinged(machine, waits.of(machine.name(), false, () -> true))))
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
                        ? candidates.getFirst().name() + " does not answer"
                        : "none of the "
                                + candidates.size()
                                + " machines of "
                                + cluster.name()
                                + " answers";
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
        clients.values().forEach(ClusterClient::close);
        routes.close();
    }
}
