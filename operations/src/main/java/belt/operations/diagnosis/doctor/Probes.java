package belt.operations.diagnosis.doctor;

import belt.client.PathProbe;
import belt.client.PathReport;
import belt.client.PathReport.Heard;
import belt.client.PathReport.Manager;
import belt.client.WayReport;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.net.probe.Purpose;
import belt.operations.access.api.Apis;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Has nodes send their probes, all at the same time; again while some are missing, and then with an eye on their rules.
/// For one examination.
final class Probes {
    /// The operator's machine tries the published ports of some nodes; nodes try all.
    private static final int MAX_KNOCKED_NODES = 16;

    private static final int MAX_KNOCKED_PORTS = 32;
    private static final Duration KNOCK = Duration.ofSeconds(2);

    private final Apis apis;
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

    Probes(Apis apis, List<Known> known, Options options) {
        this.apis = apis;
        this.known = known;
        this.options = options;
        this.pairs = ProbePeers.of(known.size(), random);
        this.mtu = known.stream().mapToInt(each -> each.facts().mtu()).max().orElse(0);
    }

    /// @throws BeltException.Conflict if another examination is running
    Result run() throws InterruptedException {
        if (known.stream()
                .anyMatch(each ->
                        pairs.peersOf(each.number()).stream()
                                .anyMatch(peer ->
                                        !each.facts().hasWayTo(known.get(peer - 1).facts())))) {
            options.say()
                    .accept(
                            "nodes of different sites that share no network have no tunnel, and are not probed");
        }
        boolean brief = options.depth() == Depth.BRIEF;
        // healthy nodes begin within a fraction of a second
        ProbeRound round = round(Duration.ofSeconds(brief ? 1 : 3), Pass.FIRST);
        all(knocks(KNOCK));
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

    /// Something that is asked of a node, and what is done with the outcome on the examination's own thread.
    private record Request<T>(
            Known node, Callable<T> call, Consumer<T> done, Consumer<BeltException> failed) {
        Fanout.Job<Runnable> job() {
            return new Fanout.Job<>(
                    node.name(),
                    () -> {
                        T answer = call.call();
                        return () -> done.accept(answer);
                    });
        }
    }

    /// All at once, whatever --parallel says: each node hears only what the others send meanwhile.
    private static void all(List<Request<?>> requests) throws InterruptedException {
        List<Outcome<Runnable>> outcomes =
                new Fanout(Math.max(1, requests.size()))
                        .run(requests.stream().map(Request::job).toList());
        for (int i = 0; i < outcomes.size(); i++) {
            switch (outcomes.get(i)) {
                case Outcome.Done<Runnable>(_, var done) -> done.run();
                case Outcome.Failed<Runnable>(_, BeltException.Conflict running) -> throw running;
                case Outcome.Failed<Runnable>(_, var problem) ->
                        requests.get(i).failed().accept(problem);
            }
        }
    }

    private enum Pass {
        FIRST,
        PATHS_ONLY,
        TRACED
    }

    private ProbeRound round(Duration window, Pass pass) throws InterruptedException {
        boolean first = pass == Pass.FIRST;
        long endNanos = System.nanoTime() + window.toNanos();
        var lags = new ConcurrentHashMap<String, Duration>();
        var failedRepeats = new HashMap<String, String>();
        int run = random.nextInt(Integer.MAX_VALUE);
        var requests = new ArrayList<Request<?>>();
        for (Known each : known) {
            // A repeated probe that times out also calls for a longer window.
            boolean reported = reports.containsKey(each.number());
            var probe =
                    new PathProbe(
                            run, each.number(), each.facts().port(), mtu, window, peers(each));
            requests.add(
                    new Request<>(
                            each,
                            () -> {
                                boolean timed = reported;
                                try {
                                    PathReport report =
                                            apis.of(each.machine()).diagnostics().probePaths(probe);
                                    timed = true;
                                    return report;
                                } finally {
                                    if (timed) {
                                        lags.put(
                                                each.name(),
                                                Duration.ofNanos(System.nanoTime() - endNanos));
                                    }
                                }
                            },
                            report ->
                                    reports.compute(
                                            each.number(),
                                            (_, earlier) ->
                                                    earlier == null
                                                            ? (first ? report : null)
                                                            : merge(earlier, report)),
                            problem -> {
                                if (first) {
                                    failures.add(SilentNodes.silent(each.name(), problem));
                                } else if (reported) {
                                    failedRepeats.put(
                                            each.name(), String.valueOf(problem.getMessage()));
                                }
                            }));
            if (options.depth() == Depth.WAYS
                    && (first || (pass == Pass.TRACED && ways.containsKey(each.number())))) {
                requests.add(ways(each, window));
                if (!first) {
                    requests.add(drops(each, window));
                }
            }
        }
        requests.addAll(knocks(window));
        all(requests);
        return new ProbeRound(window, lags, failedRepeats);
    }

    private Map<Integer, String> peers(Known node) {
        return pairs.peersOf(node.number()).stream()
                .map(peer -> known.get(peer - 1))
                .filter(peer -> peer.hasAddress() && node.facts().hasWayTo(peer.facts()))
                .collect(Collectors.toMap(Known::number, peer -> peer.facts().dataPath()));
    }

    /// Each node is a client of the next one of its site.
    private Request<WayReport> ways(Known node, Duration window) {
        List<String> next =
                IntStream.range(0, known.size() - 1)
                        .mapToObj(i -> known.get((node.number() + i) % known.size()))
                        .filter(each ->
                                each.hasAddress()
                                        && each.facts().site().equals(node.facts().site()))
                        .map(each -> each.facts().dataPath())
                        .limit(2)
                        .toList();
        List<String> neighbours = Stream.concat(next.stream(), options.silent().stream()).toList();
        return new Request<>(
                node,
                () ->
                        apis.of(node.machine())
                                .diagnostics()
                                .probeWays(
                                        window, next.stream().findFirst().orElse(""), neighbours),
                report ->
                        ways.merge(
                                node.number(), new Ways(report, Map.of(), List.of()), Ways::then),
                problem ->
                        unknown.add(
                                "client and task connectivity on "
                                        + node.name()
                                        + ": "
                                        + (problem instanceof BeltException.NotFound
                                                ? "its beltd is too old to test it"
                                                : problem.getMessage())));
    }

    /// Watches a second longer, since the probes are being set up at its beginning.
    private Request<String> drops(Known node, Duration window) {
        Duration time = window.equals(ProbeRound.TIMEOUT) ? window : window.plusSeconds(1);
        int port = node.facts().port();
        return new Request<>(
                node,
                () -> apis.of(node.machine()).diagnostics().watchDrops(time, port),
                output ->
                        ways.computeIfPresent(
                                node.number(),
                                (_, own) ->
                                        new Ways(
                                                own.report(),
                                                own.operator(),
                                                DropOutput.parse(node.name(), output).rules(port))),
                problem ->
                        unknown.add("the rules of " + node.name() + ": " + problem.getMessage()));
    }

    /// At the published TCP ports that have not accepted the operator's machine yet.
    private List<Request<?>> knocks(Duration time) {
        var requests = new ArrayList<Request<?>>();
        for (Known node :
                known.stream()
                        .filter(each -> options.direct().test(each.machine()))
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
                            requests.add(
                                    new Request<>(
                                            node,
                                            () ->
                                                    Knock.at(
                                                            Apis.address(node.machine()),
                                                            port,
                                                            Purpose.PUBLISHED,
                                                            time),
                                            knock ->
                                                    ways.computeIfPresent(
                                                            node.number(),
                                                            (_, now) -> now.with(port, knock)),
                                            problem ->
                                                    unknown.add(
                                                            node.name()
                                                                    + ":"
                                                                    + port
                                                                    + ": "
                                                                    + problem.getMessage()))));
        }
        return requests;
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
