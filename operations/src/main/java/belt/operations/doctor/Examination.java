package belt.operations.doctor;

import belt.client.ClusterClient;
import belt.client.NetworkFacts;
import belt.client.NodeInfo;
import belt.client.PathProbe;
import belt.client.PathReport;
import belt.client.PathReport.Heard;
import belt.client.PathReport.Manager;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.Words;
import belt.operations.api.Apis;
import belt.operations.api.SwarmProblem;
import belt.operations.cluster.ClusterContext;
import belt.operations.ssh.ClusterSsh;
import belt.provider.Capability;
import belt.provider.Machine;
import belt.provider.MachineState;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.connect.SshProblem;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Asks nodes what they know, and lets them all probe each other at the same time.
public final class Examination {
    /// How long nodes send and listen. Healthy ones begin within a fraction of a second.
    private static final Duration WINDOW = Duration.ofSeconds(3);

    private static final Duration BRIEF_WINDOW = Duration.ofSeconds(1);

    /// Of more nodes without a running beltd, only so many are asked over SSH.
    private static final int MAX_LOGINS = 16;

    private final ClusterContext clusterContext;
    private final Apis apis;
    private final Duration window;
    private final boolean quiet;
    private final Random random = new Random();

    public Examination(ClusterContext clusterContext, Apis apis) {
        this(clusterContext, apis, WINDOW, false);
    }

    private Examination(ClusterContext clusterContext, Apis apis, Duration window, boolean quiet) {
        this.quiet = quiet;
        this.clusterContext = clusterContext;
        this.apis = apis;
        this.window = window;
    }

    /// One that takes a second, or two if not all probes arrive, and says nothing.
    static Examination brief(ClusterContext clusterContext, Apis apis) {
        return new Examination(clusterContext, apis, BRIEF_WINDOW, true);
    }

    /// One of the usual length that says nothing.
    static Examination quiet(ClusterContext clusterContext, Apis apis) {
        return new Examination(clusterContext, apis, WINDOW, true);
    }

    private void say(String text) {
        if (quiet) {
            clusterContext.invocation().out().detail(text);
        } else {
            clusterContext.invocation().out().say(text);
        }
    }

    /// A node that answered.
    private record Known(
            int number,
            Machine machine,
            NodeInfo info,
            NetworkFacts facts,
            Duration ahead,
            Duration uncertainty) {
        Known numbered(int place) {
            return new Known(place, machine, info, facts, ahead, uncertainty);
        }
    }

    /// Examines machines and the paths between them. Machines that are in no cluster are left out.
    ///
    /// @throws BeltException.Unreachable if none answers
    /// @throws BeltException.Conflict if another examination is running
    public Diagnosis run(List<Machine> machines) throws InterruptedException {
        var unexamined = new ArrayList<Finding>();
        List<Known> known = facts(machines, unexamined);
        if (known.size() > 1) {
            String nodes = Words.count(known.size(), "node");
            say("probing the paths between " + nodes);
        }
        List<Known> managers = known.stream().filter(each -> each.info().manager()).toList();
        List<Known> leaderless = managers.stream().filter(this::isLeaderless).toList();
        ProbePeers pairs = ProbePeers.of(known.size(), random);
        int mtu = known.stream().mapToInt(each -> each.facts().mtu()).max().orElse(0);
        if (known.stream()
                .anyMatch(each ->
                        pairs.peersOf(each.number()).stream()
                                .anyMatch(peer ->
                                        !each.facts().hasWayTo(known.get(peer - 1).facts())))) {
            say(
                    "nodes of different sites that share no network have no tunnel, and are not probed");
        }
        Map<Integer, PathReport> reports = probeUntilSure(known, pairs, mtu, unexamined);
        var nodes = new ArrayList<ExaminedNode>();
        for (Known each : known) {
            PathReport report = reports.get(each.number());
            if (report != null) {
                String name = each.machine().name();
                nodes.add(
                        new ExaminedNode(
                                each.number(),
                                name,
                                each.facts(),
                                each.ahead(),
                                each.uncertainty(),
                                report));
            }
        }
        if (leaderless.isEmpty() && !managers.isEmpty()) {
            unexamined.addAll(goneManagers(managers, machines, unexamined));
        }
        boolean firewall = clusterContext.provider().can(Capability.FIREWALL);
        var managerCauses =
                new ManagerCauses(
                        // asked again: an election takes less time than the probes
                        leaderless.stream()
                                .filter(this::isLeaderless)
                                .map(each -> each.machine().name())
                                .toList(),
                        managers.size(),
                        managers.stream()
                                .mapToInt(each -> each.info().managers().size())
                                .max()
                                .orElse(0));
        return Diagnosis.of(nodes, unexamined, managerCauses, firewall);
    }

    private List<Finding> goneManagers(
            List<Known> managers, List<Machine> examined, List<Finding> known) {
        if (managers.getFirst().info().managers().size() <= managers.size()) {
            return List.of();
        }
        Set<String> explained = new HashSet<>();
        clusterContext.cluster().inventory().machines().forEach(each -> explained.add(each.name()));
        examined.forEach(each -> explained.remove(each.name()));
        known.forEach(each -> explained.addAll(each.nodes()));
        managers.forEach(each -> explained.add(each.machine().name()));
        try {
            return ManagerCauses.gone(apis.of(managers.getFirst().machine()).nodes(), explained);
        } catch (BeltException _) {
            return List.of(); // the leader was lost just now: the next examination says so
        }
    }

    private boolean isLeaderless(Known manager) {
        try {
            return apis.of(manager.machine()).ping().leaderless();
        } catch (BeltException _) {
            return false; // the probe reports its silence
        }
    }

    /// As {@link #run}, after other examinations: open dashboards make them too, for some seconds at a time.
    public Diagnosis runInTurn(List<Machine> machines) throws InterruptedException {
        Deadline deadline = Deadline.in(clusterContext.invocation().limits().timeout());
        boolean said = false;
        while (true) {
            try {
                return run(machines);
            } catch (BeltException.Conflict e) {
                if (!said) {
                    said = true;
                    say("waiting for another examination to end");
                }
                if (!deadline.pause(Duration.ofSeconds(1))) {
                    throw e.withRemedy("belt doctor");
                }
            }
        }
    }

    private List<Known> facts(List<Machine> machines, List<Finding> unexamined)
            throws InterruptedException {
        InstantSource clock = clusterContext.invocation().environment().clock();
        List<Fanout.Job<Known>> jobs =
                machines.stream()
                        .map(machine ->
                                new Fanout.Job<>(machine.name(), () -> facts(machine, clock)))
                        .toList();
        var members = new ArrayList<Known>();
        int parallel = clusterContext.invocation().limits().parallel();
        List<Outcome<Known>> outcomes = new Fanout(parallel).run(jobs);
        Map<String, List<Finding>> full = fullDisksOfEnded(machines, outcomes);
        Map<String, Machine> byName =
                machines.stream()
                        .collect(
                                Collectors.toMap(
                                        Machine::name, Function.identity(), (first, _) -> first));
        for (Outcome<Known> outcome : outcomes) {
            switch (outcome) {
                case Outcome.Failed<Known>(var node, var problem) ->
                        unexamined.addAll(
                                full.getOrDefault(
                                        node,
                                        List.of(
                                                silent(
                                                        Objects.requireNonNull(byName.get(node)),
                                                        problem))));
                case Outcome.Done<Known>(var node, var known) -> {
                    String state = known.info().state();
                    List<Finding> disks = NodeCauses.fullDisks(node, known.facts().disks());
                    if (state.equals("locked")) {
                        unexamined.addAll(disks);
                        unexamined.add(
                                Finding.of(
                                        Cause.NODE_LOCKED,
                                        List.of(node),
                                        node + " has no vote and gets no tasks until then"));
                    } else if (known.facts().nodeId().isEmpty()) {
                        say(node + " is in no cluster: left out");
                    } else if (state.equals("error") && !disks.isEmpty()) {
                        unexamined.addAll(disks);
                    } else if (state.equals("error")) {
                        unexamined.add(
                                Finding.of(
                                        Cause.NODE_FAILED,
                                        List.of(node),
                                        node + ": " + known.info().error()));
                    } else {
                        members.add(known.numbered(members.size() + 1));
                    }
                }
            }
        }
        if (members.isEmpty()
                && unexamined.stream().allMatch(each -> each.cause() == Cause.NODE_SILENT)) {
            for (Outcome<Known> outcome : outcomes) {
                if (outcome
                        instanceof Outcome.Failed<Known>(_, BeltException.MissingCredentials e)) {
                    throw e;
                }
            }
            boolean all = machines.size() == clusterContext.cluster().inventory().machines().size();
            if (all || unexamined.isEmpty()) {
                throw nobody(unexamined);
            }
        }
        return members;
    }

    /// By node, for those without a running beltd whose disk is full.
    private Map<String, List<Finding>> fullDisksOfEnded(
            List<Machine> machines, List<Outcome<Known>> outcomes) throws InterruptedException {
        var ended = new ArrayList<Machine>();
        for (int i = 0; i < outcomes.size() && ended.size() < MAX_LOGINS; i++) {
            if (outcomes.get(i) instanceof Outcome.Failed<Known>(_, var problem)
                    && DiskProbe.isWorthTrying(problem)) {
                ended.add(machines.get(i));
            }
        }
        if (ended.isEmpty()) {
            return Map.of();
        }
        SshClient ssh =
                new ClusterSsh(clusterContext.invocation(), clusterContext.cluster())
                        .clientForKnown(ended);
        List<Fanout.Job<List<Finding>>> jobs =
                ended.stream()
                        .map(each ->
                                new Fanout.Job<List<Finding>>(
                                        each.name(),
                                        () ->
                                                NodeCauses.fullDisks(
                                                        each.name(),
                                                        DiskProbe.read(
                                                                ssh, ClusterSsh.target(each)))))
                        .toList();
        var full = new HashMap<String, List<Finding>>();
        for (Outcome<List<Finding>> outcome : new Fanout(jobs.size()).run(jobs)) {
            if (outcome instanceof Outcome.Done<List<Finding>>(var node, var found)
                    && !found.isEmpty()) {
                full.put(node, found);
            }
        }
        return full;
    }

    private BeltException nobody(List<Finding> silent) {
        String why = silent.isEmpty() ? " is in a cluster" : " answers";
        return new BeltException.Unreachable(
                        SwarmProblem.NOBODY_ANSWERS,
                        "no node of " + clusterContext.cluster().name() + why)
                .withDetail(
                        silent.stream()
                                .flatMap(each -> each.evidence().stream())
                                .limit(3)
                                .collect(Collectors.joining("; ")));
    }

    private Known facts(Machine machine, InstantSource clock) {
        ClusterClient client = apis.of(machine);
        // connects, so that the clocks are compared without the handshake's time
        NodeInfo info = client.node();
        Instant asked = clock.instant();
        NetworkFacts facts = client.networkFacts();
        Duration half = Duration.between(asked, clock.instant()).dividedBy(2);
        return new Known(
                0, machine, info, facts, Duration.between(asked.plus(half), facts.time()), half);
    }

    /// The cluster's records may know why a machine does not answer.
    private Finding silent(Machine machine, BeltException problem) {
        String node = machine.name();
        if (machine.state() == MachineState.STOPPED) {
            return new Finding(
                    Cause.NODE_SILENT,
                    List.of(node),
                    List.of(node + " is stopped"),
                    "belt start NODE");
        }
        if (problem.code() instanceof SshProblem) { // its socket was tried
            return new Finding(
                    Cause.NODE_SILENT,
                    List.of(node),
                    List.of(String.valueOf(problem.getMessage())),
                    "belt machine provision NODE");
        }
        var certificate = clusterContext.cluster().serverCertificate(node);
        if (problem instanceof BeltException.Unreachable
                && Files.isDirectory(certificate.resolveSibling("."))
                && !Files.exists(certificate)) {
            String why =
                    node
                            + " has no certificate for its API: it joined by itself, or is no node yet";
            return new Finding(
                    Cause.NODE_SILENT, List.of(node), List.of(why), "belt machine provision NODE");
        }
        return silent(node, problem);
    }

    private static Finding silent(String node, BeltException problem) {
        Cause cause =
                switch (problem) {
                    case BeltException.NotFound _ -> Cause.NODE_OUTDATED; // it lacks the route
                    case BeltException.OperationFailed _ -> Cause.NO_NETWORKS;
                    default -> Cause.NODE_SILENT;
                };
        return Finding.of(cause, List.of(node), node + ": " + problem.getMessage());
    }

    /// Repeats a probe of which something is missing, for longer if nodes were too slow for it.
    private Map<Integer, PathReport> probeUntilSure(
            List<Known> known, ProbePeers pairs, int mtu, List<Finding> unexamined)
            throws InterruptedException {
        ProbeRound round = probe(known, pairs, mtu, window, unexamined);
        var reports = new LinkedHashMap<>(round.reports());
        boolean brief = window.equals(BRIEF_WINDOW); // it only raises a suspicion
        for (int done = 1;
                reports.values().stream().anyMatch(each -> isIncomplete(each, mtu));
                done++) {
            clusterContext.invocation().out().detail("not all probes arrived: " + reports);
            Duration next = brief ? window : round.nextWindow();
            if (!next.equals(round.window())) {
                say("nodes are slow: probing again for " + next.toSeconds() + " s");
            } else if (done > 1) {
                unexamined.addAll(brief ? List.of() : round.doubts());
                break;
            }
            round = probe(known, pairs, mtu, next, new ArrayList<>());
            round.reports()
                    .forEach((number, later) ->
                            reports.computeIfPresent(number, (_, first) -> merge(first, later)));
        }
        return reports;
    }

    private ProbeRound probe(
            List<Known> known, ProbePeers pairs, int mtu, Duration length, List<Finding> unexamined)
            throws InterruptedException {
        long endNanos = System.nanoTime() + length.toNanos();
        var lags = new ConcurrentHashMap<String, Duration>();
        int run = random.nextInt(Integer.MAX_VALUE);
        var jobs = new ArrayList<Fanout.Job<PathReport>>();
        for (Known each : known) {
            Map<Integer, String> peers =
                    pairs.peersOf(each.number()).stream()
                            .filter(peer -> each.facts().hasWayTo(known.get(peer - 1).facts()))
                            .collect(
                                    Collectors.toMap(
                                            Function.identity(),
                                            peer -> known.get(peer - 1).facts().dataPath()));
            int port = each.facts().port();
            var probe = new PathProbe(run, each.number(), port, mtu, length, peers);
            jobs.add(
                    new Fanout.Job<>(
                            each.machine().name(),
                            () -> {
                                PathReport report = apis.of(each.machine()).probePaths(probe);
                                lags.put(
                                        each.machine().name(),
                                        Duration.ofNanos(System.nanoTime() - endNanos));
                                return report;
                            }));
        }
        var reports = new LinkedHashMap<Integer, PathReport>();
        // all at once, whatever --parallel says: each hears only what the others send meanwhile
        List<Outcome<PathReport>> outcomes = new Fanout(jobs.size()).run(jobs);
        for (int i = 0; i < outcomes.size(); i++) {
            switch (outcomes.get(i)) {
                case Outcome.Done<PathReport>(_, var report) ->
                        reports.put(known.get(i).number(), report);
                case Outcome.Failed<PathReport>(var node, var problem) -> {
                    if (problem instanceof BeltException.Conflict) {
                        throw problem; // another examination is running
                    }
                    unexamined.add(silent(node, problem));
                }
            }
        }
        return new ProbeRound(length, reports, lags);
    }

    private static boolean isIncomplete(PathReport report, int mtu) {
        return report.peers().stream()
                        .anyMatch(each -> !each.datagram() || each.frame() < mtu || !each.stream())
                || report.peers().stream().anyMatch(each -> Boolean.FALSE.equals(each.encrypted()))
                || report.managers().stream().anyMatch(each -> !each.reached());
    }

    /// What arrived at least once.
    static PathReport merge(PathReport first, PathReport second) {
        var peers = new LinkedHashMap<Integer, Heard>();
        Stream.concat(first.peers().stream(), second.peers().stream())
                .forEach(each ->
                        peers.merge(
                                each.number(),
                                each,
                                (one, other) ->
                                        new Heard(
                                                one.number(),
                                                one.datagram() || other.datagram(),
                                                Math.max(one.frame(), other.frame()),
                                                one.echo() || other.echo(),
                                                one.stream() || other.stream(),
                                                Boolean.TRUE.equals(one.encrypted())
                                                        ? one.encrypted()
                                                        : other.encrypted())));
        List<Manager> managers =
                first.managers().stream()
                        .map(each ->
                                new Manager(
                                        each.nodeId(),
                                        each.address(),
                                        each.reached() || second.reaches(each.nodeId())))
                        .toList();
        return new PathReport(
                second.tunnel(),
                second.error(),
                first.hearsDatagrams() && second.hearsDatagrams(),
                List.copyOf(peers.values()),
                managers);
    }
}
