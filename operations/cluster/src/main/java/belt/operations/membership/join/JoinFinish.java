package belt.operations.membership.join;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.WaitingNode;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.StopRequest;
import belt.model.NodeSpec;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.ManagerPlace;
import belt.operations.access.api.NodeArrivals;
import belt.operations.machines.creation.Finish;
import belt.operations.machines.creation.FirstBoot;
import belt.operations.machines.creation.Stage;
import belt.operations.machines.creation.StageLog;
import belt.operations.machines.node.WireGuardSetup;
import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.Site;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Machines join by themselves at their first boot; this finish only gives their calls tickets, and waits until they
/// have joined. Nothing logs in to them.
public final class JoinFinish implements Finish {
    /// Its word in the journal.
    public static final String WORD = "join";

    private static final String ROLE = "join.role";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final Apis apis;
    private final ClusterKeys keys;
    private final InstantSource clock;
    private final StopRequest stop;
    private final Duration timeout;
    private final Progress progress;
    private final JoinRole role;
    private final Supplier<SiteSurvey> surveys;
    private final WireGuardSetup wireGuard;

    private List<NodeSummary> managersSeen = List.of();

    public JoinFinish(
            ClusterState cluster,
            ClusterProviders providers,
            Apis apis,
            ClusterKeys keys,
            InstantSource clock,
            StopRequest stop,
            Duration timeout,
            Progress progress,
            JoinRole role,
            Supplier<SiteSurvey> surveys,
            WireGuardSetup wireGuard) {
        this.surveys = surveys;
        this.wireGuard = wireGuard;
        this.cluster = cluster;
        this.providers = providers;
        this.apis = apis;
        this.keys = keys;
        this.clock = clock;
        this.stop = stop;
        this.timeout = timeout;
        this.progress = progress;
        this.role = role;
    }

    /// The role in a creation's first line; empty if its machines do not join by themselves.
    static Optional<JoinRole> findRole(Map<String, String> beginning) {
        return WORD.equals(beginning.get(KEY))
                ? Optional.of(
                        JoinRole.MANAGER.word().equals(beginning.get(ROLE))
                                ? JoinRole.MANAGER
                                : JoinRole.WORKER)
                : Optional.empty();
    }

    @Override
    public Map<String, String> details() {
        return Map.of(KEY, WORD, ROLE, role.word());
    }

    /// @param specs the labels and availability with which workers join, by machine name
    public Map<String, String> details(Map<String, NodeSpec> specs) {
        var details = new HashMap<>(details());
        details.putAll(InitialSpecs.encode(specs));
        return details;
    }

    @Override
    public Stage goal() {
        return goal(role);
    }

    static Stage goal(JoinRole role) {
        return role == JoinRole.MANAGER ? Stage.JOINED : Stage.READY;
    }

    /// Revokes the tickets of machines that are no longer wanted. An unreachable manager is no obstacle: tickets
    /// expire.
    public void revoke(Collection<String> tokens) {
        try {
            TicketBook.of(keys, this::manager, role, Map.of()).revoke(tokens);
        } catch (BeltException e) {
            progress.note("the join tickets stay valid until they expire: " + e.getMessage());
        }
    }

    /// Tickets for the creation's calls.
    FirstBoot firstBoot(Map<String, NodeSpec> specs) {
        return TicketBook.of(keys, this::manager, role, specs);
    }

    /// Synchronized, so that parallel orders share one search.
    private synchronized ClusterClient manager() {
        try {
            return apis.recentManager();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BeltException.Unreachable(
                    belt.core.CoreProblem.INTERRUPTED, "interrupted while looking for a manager");
        }
    }

    @Override
    public List<Outcome<Machine>> run(Collection<Machine> machines, StageLog log)
            throws InterruptedException {
        return run(machines, log, _ -> false);
    }

    /// @param optional whether a machine may be left behind before the timeout, once it is overdue compared with the others
    public List<Outcome<Machine>> run(
            Collection<Machine> machines, StageLog log, Predicate<String> optional)
            throws InterruptedException {
        if (machines.isEmpty()) {
            return List.of();
        }
        boolean prepared = machines.stream().noneMatch(ClusterSites.of(cluster)::isExposed);
        var arrivals = new NodeArrivals(cluster);
        var early = new JoinDeadline(machines, timeout);
        var left = new LinkedHashMap<String, Machine>();
        machines.forEach(machine -> left.put(machine.name(), machine));
        left.keySet().forEach(name -> progress.state(name, "booting and joining"));
        var outcomes = new ArrayList<Outcome<Machine>>();
        Instant deadline = clock.instant().plus(timeout);
        while (true) {
            stop.check();
            prepared = prepared || prepareTunnels(machines);
            boolean overdue =
                    look(arrivals, left, log, outcomes, early)
                            && early.passed(clock.instant())
                            && left.keySet().stream().allMatch(optional);
            if (left.isEmpty()) {
                break;
            }
            if (overdue || !clock.instant().isBefore(deadline)) {
                String when =
                        overdue
                                ? "although similar machines have"
                                : "within " + timeout.toSeconds() + " s";
                ClusterSites sites = ClusterSites.of(cluster);
                List<ManagerPlace> managers = ManagerPlace.of(cluster, managersSeen);
                left.values()
                        .forEach(machine ->
                                outcomes.add(
                                        late(
                                                machine,
                                                when,
                                                new SilentManagers(
                                                        sites.network(machine).site(), managers),
                                                log)));
                return outcomes;
            }
            providers
                    .around(progress)
                    .waiting()
                    .pause(POLL_INTERVAL, left.size() + " machines to join");
        }
        return outcomes;
    }

    /// One poll of the cluster serves all machines. A manager that does not answer now may answer the next one.
    ///
    /// @return whether a manager responded
    private boolean look(
            NodeArrivals arrivals,
            Map<String, Machine> left,
            StageLog log,
            List<Outcome<Machine>> outcomes,
            JoinDeadline early)
            throws InterruptedException {
        Map<String, NodeSummary> nodes;
        Map<String, WaitingNode> waiting;
        try {
            ClusterClient client = manager();
            if (managersSeen.isEmpty()) {
                managersSeen = client.nodes().list(Map.of("role", List.of("manager")));
            }
            nodes = arrivals.poll(client.nodes(), left.keySet()).byName();
            waiting =
                    role == JoinRole.WORKER
                            ? Map.of()
                            : client.membership().waiting().stream()
                                    .collect(
                                            Collectors.toMap(
                                                    WaitingNode::name, each -> each, (a, _) -> a));
        } catch (BeltException.Unreachable e) {
            progress.note(String.valueOf(e.getMessage()));
            return false;
        }
        Predicate<String> isIn =
                name -> {
                    NodeSummary node = nodes.get(name);
                    return node != null
                            && node.ready()
                            && (role == JoinRole.WORKER || node.manager());
                };
        List<Machine> joined =
                left.values().stream()
                        .filter(machine ->
                                isIn.test(machine.name()) || waiting.containsKey(machine.name()))
                        .toList();
        var ids = new HashMap<Machine, String>();
        for (Machine machine : joined) {
            NodeSummary node = nodes.get(machine.name());
            if (node != null && (node.ready() || node.waits())) {
                ids.put(machine, node.id());
                early.joined(machine, node.createdAt());
            }
        }
        apis.recordNodes(ids);
        new MachineHostKeys(cluster)
                .pinReported(joined, name -> Optional.ofNullable(nodes.get(name)));
        log.reached(joined.stream().map(Machine::name).toList(), Stage.JOINED);
        log.reached(joined.stream().map(Machine::name).filter(isIn).toList(), Stage.READY);
        for (Machine machine : joined) {
            String name = machine.name();
            boolean in = isIn.test(name);
            progress.done(name, in ? "joined as a " + role.word() : "waiting for approval");
            outcomes.add(new Outcome.Done<>(name, machine));
            left.remove(name);
        }
        return true;
    }

    private Outcome<Machine> late(
            Machine machine, String when, SilentManagers managers, StageLog log) {
        var problem =
                new BeltException.StillRunning(
                                JoinProblem.NOT_JOINED, machine.name() + " has not joined " + when)
                        .withRemedy(
                                "belt ssh " + machine.name() + " -- cat /var/log/belt/join.log");
        if (!managers.words().isEmpty()) {
            problem.withDetail(
                    "from site "
                            + Site.shown(managers.site())
                            + " it has to reach "
                            + managers.words());
        }
        log.failed(machine.name(), problem);
        progress.failed(machine.name(), String.valueOf(problem.getMessage()));
        return new Outcome.Failed<>(machine.name(), problem);
    }

    /// Whether a machine gets a public cluster address is known only once it exists. The members then need WireGuard to reach it.
    ///
    /// @return false while no manager answers
    private boolean prepareTunnels(Collection<Machine> machines) throws InterruptedException {
        Set<String> joining = machines.stream().map(Machine::name).collect(Collectors.toSet());
        List<NodeSummary> members;
        try {
            members =
                    manager().nodes().list().stream()
                            .filter(node -> !joining.contains(node.hostname()))
                            .toList();
        } catch (BeltException.Unreachable _) {
            return false;
        }
        if (surveys.get().withMembers(members).withMachines(machines, false).becomesExposed()) {
            progress.note("installing WireGuard on the cluster's nodes");
            wireGuard.runExcept(joining);
        }
        return true;
    }
}
