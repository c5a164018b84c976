package belt.operations.diagnosis.doctor;

import belt.client.NodeQuery;
import belt.client.PathProbe;
import belt.client.PathReport;
import belt.client.PathReport.Heard;
import belt.client.PathReport.Manager;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.net.probe.Purpose;
import belt.operations.access.api.Apis;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Has nodes send their probes, all at the same time; again while some are missing, and then with an eye on their rules.
/// An instance probes one group of nodes.
final class Probes {
    /// The operator's machine tries the published ports of some nodes; nodes try all.
    private static final int MAX_KNOCKED_NODES = 16;

    private static final int MAX_KNOCKED_PORTS = 32;
    private static final Duration KNOCK = Duration.ofSeconds(2);

    /// Limits the responses in memory, and the connections to nodes that the leader cannot ask.
    static final int MAX_GROUP = 200;

    private static final int PARALLEL_GROUPS = 3;

    /// How long after its window a node may respond to the leader.
    private static final Duration RELAY_GRACE = Duration.ofSeconds(20);

    private final Apis apis;
    private final UnusedHttpsPort https;
    private final List<Known> everyNode;
    private final boolean knocking;
    private final List<Known> known;
    private final Options options;
    private final ProbePeers pairs;
    private final int mtu;
    private final Random random = new Random();
    private final Map<Integer, PathReport> reports = new LinkedHashMap<>();
    private final Map<Integer, Ways> ways = new HashMap<>();
    private final List<Finding> failures = new ArrayList<>();
    private final List<String> unknown = new ArrayList<>();

    /// How far an examination goes.
    enum Depth {
        /// The paths between nodes, for a suspicion.
        BRIEF,
        /// The same, for a verdict.
        PATHS,
        /// Also the ways of users and tasks, and the rules that drop packets.
        WAYS
    }

    /// @param silent addresses of machines that do not answer
    /// @param direct whether the operator's machine may connect to a machine's address
    /// @param say tells the operator
    record Options(
            Depth depth, List<String> silent, Predicate<Machine> direct, Consumer<String> say) {}

    /// @param failures of nodes that did not take part, or were too slow
    /// @param unknown what could not be tried
    record Result(List<ExaminedNode> nodes, List<Finding> failures, List<String> unknown) {}

    /// @param knocking whether the operator's machine tests published ports in this group
    private Probes(
            Apis apis,
            UnusedHttpsPort https,
            List<Known> everyNode,
            List<Known> known,
            boolean knocking,
            Options options) {
        this.everyNode = everyNode;
        this.knocking = knocking;
        this.apis = apis;
        this.https = https;
        this.known = known;
        this.options = options;
        this.pairs = ProbePeers.of(known.size(), random);
        this.mtu = everyNode.stream().mapToInt(each -> each.facts().mtu()).max().orElse(0);
    }

    /// @throws BeltException.Conflict if another examination is running
    static Result run(Apis apis, List<Known> nodes, Options options) throws InterruptedException {
        var groups = new ArrayList<Probes>();
        var https = new UnusedHttpsPort(apis);
        for (List<Known> group : groups(nodes, each -> !each.relayed())) {
            groups.add(new Probes(apis, https, nodes, group, groups.isEmpty(), options));
        }
        if (groups.stream().anyMatch(Probes::lacksTunnels)) {
            options.say()
                    .accept(
                            "nodes of different sites that share no network have no tunnel, and are not probed");
        }
        var total = new Result(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        boolean relayed = nodes.stream().filter(each -> !each.relayed()).count() <= MAX_GROUP;
        for (Result result : probeAll(groups, relayed ? PARALLEL_GROUPS : 1)) {
            total.nodes().addAll(result.nodes());
            total.failures().addAll(result.failures());
            total.unknown().addAll(result.unknown());
        }
        total.nodes().sort(Comparator.comparingInt(ExaminedNode::number));
        return total;
    }

    private static List<Result> probeAll(List<Probes> groups, int parallel)
            throws InterruptedException {
        var failure = new AtomicReference<@Nullable BeltException>();
        List<Outcome<Result>> outcomes =
                new Fanout(parallel)
                        .run(
                                groups.stream()
                                        .map(group -> new Fanout.Job<>("probes", group::probe))
                                        .toList(),
                                () -> failure.get() == null,
                                outcome -> {
                                    if (outcome instanceof Outcome.Failed<Result>(_, var problem)) {
                                        failure.compareAndSet(null, problem);
                                    }
                                });
        BeltException problem = failure.get();
        if (problem != null) {
            throw problem;
        }
        return OutcomeSummary.values(outcomes);
    }

    /// Splits nodes at random into groups of nearly equal size, so that any two nodes can meet.
    ///
    /// @param sampled these come first, because test requests follow the probed paths between them
    static <T> List<List<T>> groups(List<T> nodes, Predicate<T> sampled) {
        int count = Math.ceilDiv(nodes.size(), MAX_GROUP);
        var order = new ArrayList<>(nodes);
        if (count > 1) {
            Collections.shuffle(order);
        }
        order.sort(Comparator.comparing(each -> !sampled.test(each)));
        return IntStream.range(0, count)
                .mapToObj(i ->
                        order.subList(i * order.size() / count, (i + 1) * order.size() / count))
                .toList();
    }

    private boolean lacksTunnels() {
        return known.stream()
                .anyMatch(node ->
                        partners(node).anyMatch(peer -> !node.facts().hasWayTo(peer.facts())));
    }

    private int position(Known node) {
        return IntStream.range(0, known.size())
                .filter(i -> known.get(i).number() == node.number())
                .findFirst()
                .orElseThrow();
    }

    private Stream<Known> partners(Known node) {
        return pairs.peersOf(position(node) + 1).stream().map(peer -> known.get(peer - 1));
    }

    private Result probe() throws InterruptedException {
        boolean brief = options.depth() == Depth.BRIEF;
        // healthy nodes begin within a fraction of a second
        ProbeRound round = round(Duration.ofSeconds(brief ? 1 : 3), Pass.FIRST);
        var first = new ProbeBatch(apis);
        knocks(first, KNOCK);
        first.run(KNOCK);
        boolean traced = false;
        while (isIncomplete() || (!traced && ways.values().stream().anyMatch(Ways::isSuspect))) {
            Duration next = brief ? round.window() : round.nextWindow();
            boolean longer = !next.equals(round.window());
            if (longer) {
                options.say()
                        .accept("nodes are slow: probing again for " + next.toSeconds() + " s");
            } else if (traced) {
                failures.addAll(brief ? List.of() : round.doubts());
                break;
            }
            // Tracing costs more than the probes, which may all arrive once slow nodes have more
            // time.
            traced |= !longer || !isIncomplete() || options.depth() != Depth.WAYS;
            round = round(next, traced ? Pass.TRACED : Pass.PATHS_ONLY);
        }
        var nodes = new ArrayList<ExaminedNode>();
        for (Known each : known) {
            PathReport report = reports.get(each.number());
            if (report != null) {
                nodes.add(
                        new ExaminedNode(
                                each.number(),
                                each.name(),
                                each.facts(),
                                each.ahead(),
                                each.uncertainty(),
                                report,
                                ways.getOrDefault(each.number(), Ways.UNTRIED)));
            }
        }
        return new Result(nodes, failures, unknown);
    }

    private boolean isIncomplete() {
        return reports.values().stream().anyMatch(each -> isIncomplete(each, mtu));
    }

    private enum Pass {
        FIRST,
        PATHS_ONLY,
        TRACED
    }

    private ProbeRound round(Duration window, Pass pass) throws InterruptedException {
        boolean first = pass == Pass.FIRST;
        var lags = new HashMap<String, Duration>();
        var failedRepeats = new HashMap<String, String>();
        int run = random.nextInt(Integer.MAX_VALUE);
        var batch = new ProbeBatch(apis);
        for (Known each : known) {
            boolean reported = reports.containsKey(each.number());
            var probe =
                    new PathProbe(
                            run, each.number(), each.facts().port(), mtu, window, peers(each));
            batch.ask(
                    each,
                    NodeQuery.paths(probe),
                    (report, elapsed) -> {
                        lags.put(each.name(), elapsed.minus(window));
                        if (first || reported) {
                            reports.merge(each.number(), report, Probes::merge);
                        }
                    },
                    (problem, elapsed) -> {
                        if (first) {
                            failures.add(SilentNodes.silent(each.name(), problem));
                        } else if (reported) {
                            // A repeated probe that times out also calls for a longer window.
                            lags.put(each.name(), elapsed.minus(window));
                            failedRepeats.put(each.name(), String.valueOf(problem.getMessage()));
                        }
                    });
            if (options.depth() == Depth.WAYS
                    && (first || (pass == Pass.TRACED && ways.containsKey(each.number())))) {
                ways(batch, each, window);
                if (!first) {
                    drops(batch, each, window);
                }
            }
        }
        knocks(batch, window);
        batch.run(window.plus(RELAY_GRACE));
        return new ProbeRound(window, lags, failedRepeats);
    }

    private Map<Integer, String> peers(Known node) {
        return partners(node)
                .filter(peer -> peer.hasAddress() && node.facts().hasWayTo(peer.facts()))
                .collect(Collectors.toMap(Known::number, peer -> peer.facts().dataPath()));
    }

    /// Each node is a client of the next one of its site, which is in another group if this one has none.
    private void ways(ProbeBatch batch, Known node, Duration window) {
        List<String> next =
                Stream.concat(after(known, position(node)), after(everyNode, node.number() - 1))
                        .filter(each ->
                                each.hasAddress()
                                        && each.facts().site().equals(node.facts().site()))
                        .map(each -> each.facts().dataPath())
                        .distinct()
                        .limit(2)
                        .toList();
        List<String> neighbours = Stream.concat(next.stream(), options.silent().stream()).toList();
        batch.ask(
                node,
                NodeQuery.ways(window, next.stream().findFirst().orElse(""), neighbours),
                (report, _) ->
                        ways.merge(
                                node.number(),
                                new Ways(https.removeFrom(report), Map.of(), List.of()),
                                Ways::then),
                (problem, _) ->
                        unknown.add(
                                "client and task connectivity on "
                                        + node.name()
                                        + ": "
                                        + problem.getMessage()));
    }

    private static Stream<Known> after(List<Known> ring, int position) {
        return IntStream.range(1, ring.size())
                .mapToObj(i -> ring.get((position + i) % ring.size()));
    }

    /// Watches a second longer, since the probes are being set up at its beginning.
    private void drops(ProbeBatch batch, Known node, Duration window) {
        Duration time = window.equals(ProbeRound.TIMEOUT) ? window : window.plusSeconds(1);
        int port = node.facts().port();
        batch.ask(
                node,
                NodeQuery.drops(time, port),
                (output, _) ->
                        ways.computeIfPresent(
                                node.number(),
                                (_, own) ->
                                        new Ways(
                                                own.report(),
                                                own.operator(),
                                                DropOutput.parse(node.name(), output).rules(port))),
                (problem, _) ->
                        unknown.add("the rules of " + node.name() + ": " + problem.getMessage()));
    }

    /// At the published TCP ports that have not accepted the operator's machine yet.
    private void knocks(ProbeBatch batch, Duration time) {
        if (!knocking) {
            return;
        }
        for (Known node :
                known.stream()
                        .filter(each -> !each.relayed() && options.direct().test(each.machine()))
                        .limit(MAX_KNOCKED_NODES)
                        .toList()) {
            Ways own = ways.getOrDefault(node.number(), Ways.UNTRIED);
            own.attempts(Purpose.PUBLISHED)
                    .filter(each -> each.to().endsWith("/tcp"))
                    .map(Ways::port)
                    .distinct()
                    .limit(MAX_KNOCKED_PORTS)
                    .filter(port -> own.operator().get(port) != Knock.ACCEPTED)
                    .forEach(port ->
                            batch.call(
                                    node,
                                    () ->
                                            Knock.at(
                                                    Apis.address(node.machine()),
                                                    port,
                                                    Purpose.PUBLISHED,
                                                    time),
                                    (knock, _) ->
                                            ways.computeIfPresent(
                                                    node.number(),
                                                    (_, now) -> now.with(port, knock)),
                                    (problem, _) ->
                                            unknown.add(
                                                    node.name()
                                                            + ":"
                                                            + port
                                                            + ": "
                                                            + problem.getMessage())));
        }
    }

    private static boolean isIncomplete(PathReport report, int mtu) {
        return report.peers().stream()
                        .anyMatch(each ->
                                !each.datagram()
                                        || each.frame() < mtu
                                        || !each.stream()
                                        || each.arrived() < each.sent())
                || report.peers().stream().anyMatch(each -> Boolean.FALSE.equals(each.encrypted()))
                || report.managers().stream().anyMatch(each -> !each.reached());
    }

    /// What arrived at least once.
    private static PathReport merge(PathReport first, PathReport second) {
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
                                                        : other.encrypted(),
                                                one.sent() + other.sent(),
                                                one.arrived() + other.arrived())));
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
