package belt.operations.diagnosis.doctor;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.Words;
import belt.core.probe.RequestProbe;
import belt.core.probe.RequestProbe.Endpoints;
import belt.core.probe.RequestProbe.Evidence;
import belt.core.probe.RequestProbe.RouteQuery;
import belt.core.probe.TestRequest;
import belt.core.probe.TestRequest.Kind;
import belt.core.probe.TestRequest.Result;
import belt.net.Cidr;
import belt.net.probe.PayloadExchange;
import belt.operations.diagnosis.doctor.CapturedRequest.Point;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sends test requests over the paths that applications use, and repeats the failed ones with tracing. For one examination.
final class RequestRounds {
    private static final int MAX_NODES = 32;
    private static final int MAX_REQUESTS = 1200;
    private static final int MAX_REQUESTS_PER_CLIENT = 160;
    private static final int MAX_TRACED = 96;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration SLOW_TIMEOUT = ProbeRound.TIMEOUT;

    private final Function<String, RequestProbe> probes;
    private final Diagnosis probed;
    private final Map<String, String> direct;
    private final Random random = new Random();
    private final Map<String, ExaminedNode> nodes = new TreeMap<>();
    private final Map<String, String> owners = new HashMap<>();
    private final List<Finding> doubts = new ArrayList<>();
    private final List<String> unknown = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();
    private Map<String, Evidence> evidence = Map.of();

    /// Starts at random, because connection tracking remembers the failed requests of earlier examinations.
    private int sequence = random.nextInt(TestRequest.LAST_ID);

    /// @param probes by the nodes' names
    /// @param direct as in {@link RequestPlan}
    RequestRounds(
            Function<String, RequestProbe> probes, Diagnosis probed, Map<String, String> direct) {
        this.probes = probes;
        this.probed = probed;
        this.direct = direct;
    }

    private record Planned(RequestPath path, TestRequest request) {}

    /// @param firewall whether the cluster's provider has a firewall
    /// @throws BeltException.Conflict if another examination is running
    Diagnosis run(List<ExaminedNode> examined, boolean firewall) throws InterruptedException {
        choose(examined);
        List<CapturedRequest> first = round(List.of(), TIMEOUT);
        noteUntested(first);
        List<CapturedRequest> suspect = failed(first).toList();
        List<CapturedRequest> second = repeat(suspect, RETRY_TIMEOUT);
        if (failed(second).allMatch(CapturedRequest::isMerelySlow)) {
            List<CapturedRequest> slow = failed(second).toList();
            second =
                    Stream.concat(
                                    second.stream().filter(each -> !slow.contains(each)),
                                    repeat(slow, SLOW_TIMEOUT).stream())
                            .toList();
        }
        List<RequestFailure> failures =
                doubts.isEmpty() ? explain(failed(second).toList()) : List.of();
        Diagnosis diagnosis =
                new RequestVerdict(probed, failures).diagnosis(doubts, unknown, firewall);
        if (diagnosis.healthy()) {
            noteIdleNodes(first);
            noteUnrepeated(suspect, second);
        }
        return diagnosis.withGaps(gaps);
    }

    private List<CapturedRequest> repeat(List<CapturedRequest> requests, Duration timeout)
            throws InterruptedException {
        List<Planned> retries =
                plan(requests.stream().map(CapturedRequest::path).distinct().toList(), MAX_TRACED);
        return retries.isEmpty() || !doubts.isEmpty() ? List.of() : round(retries, timeout);
    }

    private void choose(List<ExaminedNode> examined) {
        var order = new ArrayList<>(examined);
        Collections.shuffle(order, random);
        Set<String> suspects =
                probed.findings().stream()
                        .flatMap(each -> each.nodes().stream())
                        .collect(Collectors.toSet());
        order.stream()
                .filter(each -> Cidr.find(each.facts().dataPath()).isPresent())
                .sorted(Comparator.comparing(each -> !suspects.contains(each.name())))
                .limit(MAX_NODES)
                .forEach(each -> nodes.put(each.name(), each));
        if (examined.size() > MAX_NODES) {
            unknown.add(
                    "test requests on "
                            + Words.count(examined.size() - MAX_NODES, "node")
                            + ": each run samples "
                            + MAX_NODES);
        }
    }

    private Stream<CapturedRequest> failed(List<CapturedRequest> requests) {
        return requests.stream()
                .filter(each -> each.result().failed() && !each.missedListeners(owners.keySet()));
    }

    private void noteUntested(List<CapturedRequest> requests) {
        requests.stream()
                .filter(each -> each.path().isBalanced())
                .collect(
                        Collectors.groupingBy(
                                each -> target(each.path()), TreeMap::new, Collectors.toList()))
                .forEach((target, all) -> {
                    if (all.stream().allMatch(each -> each.result() != Result.COMPLETED)
                            && failed(all).findAny().isEmpty()) {
                        gaps.add(
                                "whether transfers to "
                                        + target
                                        + " complete: no test request reached a task that could answer it");
                    }
                });
    }

    private String target(RequestPath path) {
        if (path.kind() == Kind.PUBLISHED) {
            return "port " + path.port();
        }
        String address = path.address() + " on network " + path.network();
        return nodes.values().stream()
                .flatMap(each -> each.ways().report().attempts().stream())
                .filter(each ->
                        each.purpose().equals("virtual")
                                && each.from().equals(path.network())
                                && each.to().startsWith(path.address() + ":"))
                .findFirst()
                .map(each -> "service " + each.service() + " (" + address + ")")
                .orElse(address);
    }

    private void noteIdleNodes(List<CapturedRequest> requests) {
        Set<String> senders =
                requests.stream()
                        .filter(each -> each.result() != Result.NOT_SENT)
                        .map(each -> each.path().from())
                        .collect(Collectors.toSet());
        probed.paths().stream()
                .filter(path -> nodes.containsKey(path.to().name()))
                .map(path -> path.from().name())
                .distinct()
                .filter(name -> nodes.containsKey(name) && !senders.contains(name))
                .forEach(name ->
                        gaps.add(
                                "test requests on "
                                        + name
                                        + ": none could be sent; see belt logs --unit beltd "
                                        + name));
    }

    /// A retry may not have been sent, or may have been balanced to another task. {@link WayCauses} judges ports that admit no connection.
    private void noteUnrepeated(List<CapturedRequest> suspect, List<CapturedRequest> retries) {
        suspect.stream()
                .filter(each ->
                        each.path().kind() != Kind.PUBLISHED
                                || each.result().connected()
                                || each.backend().isPresent())
                .filter(each ->
                        retries.stream()
                                .noneMatch(retry ->
                                        retry.result() == Result.COMPLETED
                                                && retry.path().equals(each.path())
                                                && (each.backend().isEmpty()
                                                        || each.backend().equals(retry.backend()))))
                .findFirst()
                .ifPresent(each ->
                        gaps.add(
                                "why a test request failed, because it could not be repeated: "
                                        + each.summary()));
    }

    private List<Planned> plan(List<RequestPath> paths, int limit) {
        var planned = new ArrayList<Planned>();
        var counts = new HashMap<String, Integer>();
        for (RequestPath path : RequestPlan.interleave(paths)) {
            for (int i = 0;
                    i < path.attempts()
                            && planned.size() < limit
                            && counts.merge(path.from(), 1, Integer::sum)
                                    <= MAX_REQUESTS_PER_CLIENT;
                    i++) {
                int id =
                        TestRequest.FIRST_ID
                                + sequence++ % (TestRequest.LAST_ID - TestRequest.FIRST_ID + 1);
                planned.add(
                        new Planned(
                                path,
                                new TestRequest(id, path.source(), path.address(), path.port())));
            }
        }
        return planned;
    }

    private List<Planned> planFirstRound(List<RequestPath> paths) {
        var shuffled = new ArrayList<>(paths);
        Collections.shuffle(shuffled, random);
        List<Planned> planned = plan(shuffled, MAX_REQUESTS);
        long omitted = paths.size() - planned.stream().map(Planned::path).distinct().count();
        if (omitted > 0) {
            unknown.add(
                    "test requests on "
                            + omitted
                            + " of "
                            + paths.size()
                            + " paths: each run takes a sample");
        }
        return planned;
    }

    /// @param retries the requests to trace; none in the first round, which tries all paths
    private List<CapturedRequest> round(List<Planned> retries, Duration timeout)
            throws InterruptedException {
        int run = random.nextInt(Integer.MAX_VALUE);
        List<Integer> traced = retries.stream().map(each -> each.request().id()).toList();
        List<Planned> planned;
        var results = new HashMap<Integer, Result>();
        try {
            Map<String, Endpoints> endpoints =
                    onAll(
                            nodes.keySet(),
                            name -> probes.apply(name).open(order(name, run, traced)));
            owners.clear();
            endpoints.forEach((name, own) ->
                    own.listeners().forEach(each -> owners.put(each.address(), name)));
            List<RequestPath> paths = new RequestPlan(endpoints, probed.paths(), direct).all();
            // Tasks may have ended since the first round.
            planned =
                    retries.isEmpty()
                            ? planFirstRound(paths)
                            : retries.stream().filter(each -> paths.contains(each.path())).toList();
            Map<String, List<TestRequest>> byClient =
                    planned.stream()
                            .collect(
                                    Collectors.groupingBy(
                                            each -> each.path().from(),
                                            Collectors.mapping(
                                                    Planned::request, Collectors.toList())));
            onAll(
                            byClient.keySet(),
                            name ->
                                    send(
                                            name,
                                            run,
                                            byClient.getOrDefault(name, List.of()),
                                            timeout))
                    .values()
                    .forEach(results::putAll);
        } finally {
            evidence = onAll(nodes.keySet(), name -> probes.apply(name).close(run));
        }
        var points = new HashMap<Integer, List<Point>>();
        evidence.forEach((name, own) ->
                own.sightings()
                        .forEach(each ->
                                points.computeIfAbsent(each.id(), _ -> new ArrayList<>())
                                        .add(new Point(name, each))));
        return planned.stream()
                .map(each -> {
                    int id = each.request().id();
                    return new CapturedRequest(
                            each.path(),
                            id,
                            results.getOrDefault(id, Result.NOT_SENT),
                            points.getOrDefault(id, List.of()));
                })
                .toList();
    }

    private RequestProbe.Round order(String name, int run, List<Integer> traced) {
        ExaminedNode self = Objects.requireNonNull(nodes.get(name));
        Map<Integer, String> peers =
                nodes.values().stream()
                        .filter(each ->
                                !each.name().equals(name) && self.facts().hasWayTo(each.facts()))
                        .collect(
                                Collectors.toMap(
                                        ExaminedNode::number, each -> each.facts().dataPath()));
        return new RequestProbe.Round(
                run, self.number(), self.facts().port(), self.facts().mtu(), peers, traced);
    }

    private Map<Integer, Result> send(
            String client, int run, List<TestRequest> requests, Duration timeout)
            throws InterruptedException {
        List<Result> results =
                client.equals(RequestPath.OPERATOR)
                        ? sendFromHere(run, requests, timeout)
                        : probes.apply(client).send(run, requests, timeout);
        return IntStream.range(0, requests.size())
                .boxed()
                .collect(Collectors.toMap(i -> requests.get(i).id(), results::get));
    }

    private static List<Result> sendFromHere(int run, List<TestRequest> requests, Duration timeout)
            throws InterruptedException {
        var exchange = new PayloadExchange(run);
        List<Fanout.Job<Result>> jobs =
                requests.stream()
                        .map(request ->
                                new Fanout.Job<>(
                                        request.address(),
                                        () -> {
                                            try (Socket socket = PayloadExchange.open()) {
                                                return exchange.request(socket, request, timeout);
                                            }
                                        }))
                        .toList();
        return new Fanout(jobs.size())
                .run(jobs).stream()
                        .map(each ->
                                each instanceof Outcome.Done<Result>(_, var result)
                                        ? result
                                        : Result.NOT_SENT)
                        .toList();
    }

    private List<RequestFailure> explain(List<CapturedRequest> failed) throws InterruptedException {
        List<RequestCauses> causes =
                failed.stream()
                        .filter(each -> !each.isMerelySlow())
                        .map(each -> new RequestCauses(each, nodes, evidence, owners))
                        .toList();
        if (causes.isEmpty()) {
            failed.stream()
                    .limit(1)
                    .forEach(each ->
                            doubts.add(
                                    Finding.of(
                                            Cause.INCONCLUSIVE,
                                            List.of(each.path().entry()),
                                            each.summary() + ", although no packet was lost")));
        }
        List<Fanout.Job<Optional<RouteLookup>>> jobs =
                causes.stream()
                        .map(each -> new Fanout.Job<>(each.node(), () -> lookUp(each)))
                        .toList();
        List<Outcome<Optional<RouteLookup>>> routes = new Fanout(8).run(jobs);
        var failures = new ArrayList<RequestFailure>();
        for (int i = 0; i < causes.size(); i++) {
            failures.add(
                    causes.get(i)
                            .explain(
                                    routes.get(i)
                                                    instanceof
                                                    Outcome.Done<Optional<RouteLookup>>(
                                                            _,
                                                            var route)
                                            ? route
                                            : Optional.empty()));
        }
        return failures;
    }

    private Optional<RouteLookup> lookUp(RequestCauses causes) throws InterruptedException {
        Optional<RouteQuery> query = causes.query();
        return query.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new RouteLookup(
                                query.get(),
                                DropOutput.parse(
                                        causes.node(),
                                        probes.apply(causes.node()).lookUp(query.get()))));
    }

    private interface NodeCall<T> {
        T on(String node) throws InterruptedException;
    }

    private <T> Map<String, T> onAll(Collection<String> names, NodeCall<T> call)
            throws InterruptedException {
        List<Fanout.Job<T>> jobs =
                names.stream().map(name -> new Fanout.Job<>(name, () -> call.on(name))).toList();
        var answers = new TreeMap<String, T>();
        for (Outcome<T> outcome : new Fanout(MAX_NODES + 1).run(jobs)) {
            switch (outcome) {
                case Outcome.Done<T>(var name, var answer) -> answers.put(name, answer);
                case Outcome.Failed<T>(_, BeltException.Conflict running) -> throw running;
                case Outcome.Failed<T>(var name, BeltException.NotFound _) -> {
                    nodes.remove(name);
                    gaps.add("test requests on " + name + ": its beltd is too old to send them");
                }
                case Outcome.Failed<T>(var name, var problem) ->
                        doubts.add(
                                new Finding(
                                        Cause.REQUESTS_UNTESTED,
                                        List.of(name),
                                        List.of(name + ": " + problem.getMessage()),
                                        Cause.REQUESTS_UNTESTED.command()));
            }
        }
        return answers;
    }
}
