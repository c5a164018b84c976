package belt.operations.access.api;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.MinimumVersion;
import belt.operations.access.api.Apis.Reached;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/// Chooses the manager that a command calls, and tells the operator about surprises. Any thread may call it without a lock: concurrent
/// searches are independent, and the last result is only a hint for the next one.
final class ManagerChoice {
    private final ClusterState cluster;
    private final ApiClients clients;
    private final ApiCandidates candidates;
    private final NodePings pings;
    private final Function<Machine, List<String>> expiryWarnings;
    private final Reporter out;
    private final AtomicBoolean silenceReported = new AtomicBoolean();
    private final AtomicBoolean expiryChecked = new AtomicBoolean();

    /// The manager that the last search found, which the next one asks first: each needless handshake slows slow machines more.
    private volatile String lastFound = "";

    ManagerChoice(
            ClusterState cluster,
            ApiClients clients,
            ApiCandidates candidates,
            NodePings pings,
            Function<Machine, List<String>> expiryWarnings,
            Reporter out) {
        this.cluster = cluster;
        this.clients = clients;
        this.candidates = candidates;
        this.pings = pings;
        this.expiryWarnings = expiryWarnings;
        this.out = out;
    }

    Reached searchManager() throws InterruptedException {
        Reached manager = searchAnyManager();
        // The version only saves a request: the features decide.
        String version = manager.standing().version();
        if (version.isEmpty() || MinimumVersion.isAbove(version)) {
            OutdatedNodes.requireNone(MachineNodes.of(cluster, manager.client().nodes().list()));
        }
        return manager;
    }

    private Reached searchAnyManager() throws InterruptedException {
        Optional<Machine> own = candidates.findOwnNode();
        if (own.isPresent()) {
            ClusterClient client = clients.client(own.get(), false);
            return new Reached(own.get(), client, client.ping());
        }
        Reached first = reach(NodePings.HEAD_START);
        if (first.manager()) {
            return first;
        }
        if (first.standing().worker()) {
            Optional<Reached> manager = pings.search(candidates.all(), Duration.ZERO).findManager();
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

    Optional<Reached> findOtherManager(List<String> refused) throws InterruptedException {
        var others = new ArrayList<>(candidates.all());
        others.removeIf(machine -> refused.contains(machine.name()));
        if (others.isEmpty() || candidates.findOwnNode().isPresent()) {
            return Optional.empty();
        }
        String last = lastFound;
        others.sort(Comparator.comparing(machine -> !machine.name().equals(last)));
        Duration headStart =
                others.getFirst().name().equals(last) ? NodePings.HEAD_START : Duration.ZERO;
        Optional<Reached> found = pings.search(others, headStart).findManager();
        if (found.isPresent() && !found.get().machine().name().equals(last)) {
            String name = found.get().machine().name();
            out.say(refused.getLast() + " is not available as a manager: using " + name);
            lastFound = name;
        }
        return found;
    }

    Machine forCluster() throws InterruptedException {
        Optional<Machine> active = candidates.active();
        if (active.isPresent() && clients.knock(active.get())) {
            return active.get();
        }
        // the head start of the active one is over
        return reach(active.isPresent() ? Duration.ZERO : NodePings.HEAD_START).machine();
    }

    /// A node that answers: the first manager in the order of preference, those that know a leader before the others;
    /// else the first node that answers at all.
    ///
    /// @param headStart how long only the preferred one is waited for
    private Reached reach(Duration headStart) throws InterruptedException {
        var machines = new ArrayList<>(candidates.selected());
        String last = lastFound;
        machines.sort((a, b) -> Boolean.compare(b.name().equals(last), a.name().equals(last)));
        NodePings.Search search = pings.search(machines, headStart);
        Reached found =
                search.best().orElseThrow(() -> nobody(machines, search.responses().silent()));
        Machine first = machines.getFirst();
        boolean other = !found.machine().name().equals(first.name());
        boolean active = cluster.activeHost().filter(first.name()::equals).isPresent();
        BeltException why = search.responses().silent().get(first.name());
        if (other
                && active
                && !search.responses().answered(first)
                && !silenceReported.getAndSet(true)) {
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
        if (!expiryChecked.getAndSet(true)) {
            expiryWarnings.apply(found.machine()).forEach(out::warn);
        }
        return found;
    }

    private BeltException nobody(List<Machine> machines, Map<String, BeltException> reasons) {
        String some =
                String.join(
                        "; ",
                        reasons.entrySet().stream()
                                .limit(3)
                                .map(each -> withName(each.getKey(), each.getValue()))
                                .toList());
        String who =
                machines.size() == 1
                        ? machines.getFirst().name() + " is not responding"
                        : "none of the "
                                + machines.size()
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
}
