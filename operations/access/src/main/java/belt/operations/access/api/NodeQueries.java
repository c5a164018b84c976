package belt.operations.access.api;

import belt.client.ClusterClient;
import belt.client.NodeInfo;
import belt.client.NodeQuery;
import belt.client.SessionClient;
import belt.client.SessionClient.Answer;
import belt.client.SessionClient.Question;
import belt.client.link.Patience;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.model.NodeState;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Machine;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Asks many nodes the same questions. A short first request finds out which of them respond, so that nodes that are dead or hang delay a
/// command only once. Workers of a large cluster are asked through the leader. Not thread-safe.
public final class NodeQueries {
    /// Up to this many machines are asked directly, which needs no leader.
    private static final int FEW = 32;

    /// Bounds the size of the leader's responses.
    private static final int BATCH = 500;

    private static final int PARALLEL_BATCHES = 2;

    private final Apis apis;
    private final List<Machine> machines;
    private final Reporter out;
    private final Map<String, NodeInfo> relayed = new LinkedHashMap<>();
    private final Map<String, String> versions = new HashMap<>();
    private final Map<String, BeltException> silent = new HashMap<>();
    private final Set<String> down = new HashSet<>();

    private NodeQueries(Apis apis, List<Machine> machines, Reporter out) {
        this.apis = apis;
        this.machines = machines;
        this.out = out;
    }

    public static NodeQueries open(Apis apis, List<Machine> machines, Reporter out)
            throws InterruptedException {
        return open(apis, machines, machines.size() > FEW ? 0 : FEW, out);
    }

    /// @param sample how many ready workers, chosen at random, are asked directly
    public static NodeQueries open(Apis apis, List<Machine> machines, int sample, Reporter out)
            throws InterruptedException {
        var queries = new NodeQueries(apis, machines, out);
        try {
            if (machines.size() > sample) {
                queries.findRelayed(sample);
            }
        } catch (BeltException e) {
            queries.noteLeaderFailure(e);
        }
        queries.pingOthers();
        return queries;
    }

    private void findRelayed(int sample) throws InterruptedException {
        Apis.Reached manager = apis.manager();
        if (!manager.decides()) {
            return;
        }
        MachineNodes nodes = apis.machineNodes(manager.client().nodes().list());
        var ids = new LinkedHashMap<String, String>();
        for (Machine machine : machines) {
            nodes.findOfMachine(machine.name())
                    .filter(node -> !node.manager())
                    .ifPresent(node -> {
                        if (node.ready()) {
                            ids.put(machine.name(), node.id());
                        } else if (node.state() == NodeState.DOWN) {
                            down.add(machine.name());
                        }
                    });
        }
        var shuffled = new ArrayList<>(ids.keySet());
        Collections.shuffle(shuffled);
        shuffled.stream().limit(sample).forEach(ids::remove);
        do {
            askForInfo(manager, ids);
        } while (shouldAskAgain(ids, relayed.keySet()));
    }

    /// Removes the nodes that have answered. Late answers from many others mean a busy leader, and connecting to each of them would cost
    /// far more than asking again.
    private static boolean shouldAskAgain(Map<String, String> pending, Set<String> answered) {
        return pending.keySet().removeAll(answered) && pending.size() > FEW;
    }

    private void askForInfo(Apis.Reached manager, Map<String, String> ids)
            throws InterruptedException {
        List<Fanout.Job<Map<String, Answer<NodeInfo>>>> jobs =
                batches(ids, NodeQuery.info()).stream()
                        .map(batch ->
                                new Fanout.Job<>(
                                        "leader",
                                        () ->
                                                manager.client()
                                                        .sessions()
                                                        .ask(batch, apis.promptTimeout())))
                        .toList();
        for (var answers : OutcomeSummary.values(new Fanout(PARALLEL_BATCHES).run(jobs))) {
            answers.forEach((name, answer) -> {
                if (answer.outcome() instanceof Outcome.Done<NodeInfo>(_, var info)) {
                    relayed.put(name, info);
                    versions.put(name, info.version());
                }
            });
        }
    }

    /// If many machines time out, they or this computer are slow rather than broken, and they get the usual time.
    private void pingOthers() throws InterruptedException {
        ping(machine -> apis.promptPatience(down.contains(machine.name())));
        long late =
                silent.values().stream()
                        .filter(each -> each.getCause() instanceof SocketTimeoutException)
                        .count();
        if (late > Math.max(2, machines.size() / 4)) {
            silent.clear();
            ping(_ -> Patience.of(ApiWaits.CONNECT, ApiWaits.STANDSTILL));
        }
    }

    private void ping(Function<Machine, Patience> patience) throws InterruptedException {
        for (Outcome<String> outcome :
                askDirectly(
                        versions.keySet(),
                        machine -> apis.of(machine).ping(patience.apply(machine)).version())) {
            switch (outcome) {
                case Outcome.Done<String>(var name, var version) -> versions.put(name, version);
                case Outcome.Failed<String>(var name, var problem) -> silent.put(name, problem);
            }
        }
    }

    /// These queries for some of the machines, without those that did not respond to the first request.
    public NodeQueries only(Set<String> names) {
        var some =
                new NodeQueries(
                        apis,
                        machines.stream()
                                .filter(each ->
                                        names.contains(each.name())
                                                && !silent.containsKey(each.name()))
                                .toList(),
                        out);
        some.relayed.putAll(relayed);
        some.relayed.keySet().retainAll(names);
        some.versions.putAll(versions);
        return some;
    }

    /// The machines that respond to a ping now.
    public Set<String> responding() throws InterruptedException {
        return askDirectly(Set.of(), machine -> apis.of(machine).ping(apis.promptPatience()))
                .stream()
                .filter(Outcome.Done.class::isInstance)
                .map(Outcome::node)
                .collect(Collectors.toSet());
    }

    /// The version of a machine's beltd; empty if it did not respond.
    public String version(String machine) {
        return versions.getOrDefault(machine, "");
    }

    /// @return one outcome for each machine, in their order
    public <T> List<Outcome<T>> ask(NodeQuery<T> query) throws InterruptedException {
        return ask(query, Relayed::value, machine -> apis.of(machine).ask(query));
    }

    /// An answer that came through the leader.
    ///
    /// @param age how long ago the question was sent
    /// @param within the node responded at most this long after that
    public record Relayed<T>(
            Machine machine, NodeInfo info, T value, Duration age, Duration within) {}

    /// @param direct asks a machine that the leader does not reach
    public <T, R> List<Outcome<R>> ask(
            NodeQuery<T> query, Function<Relayed<T>, R> convert, Function<Machine, R> direct)
            throws InterruptedException {
        var outcomes = new HashMap<String, Outcome<R>>();
        silent.forEach((name, problem) -> outcomes.put(name, new Outcome.Failed<>(name, problem)));
        var ids = new LinkedHashMap<String, String>();
        relayed.forEach((name, info) -> ids.put(name, info.id()));
        try {
            do {
                askLeader(ids, query, convert, outcomes);
            } while (shouldAskAgain(ids, outcomes.keySet()));
        } catch (BeltException e) {
            noteLeaderFailure(e);
        }
        askDirectly(outcomes.keySet(), direct)
                .forEach(outcome -> outcomes.put(outcome.node(), outcome));
        return machines.stream()
                .map(machine -> Objects.requireNonNull(outcomes.get(machine.name())))
                .toList();
    }

    private <T, R> void askLeader(
            Map<String, String> ids,
            NodeQuery<T> query,
            Function<Relayed<T>, R> convert,
            Map<String, Outcome<R>> outcomes)
            throws InterruptedException {
        for (Map<String, Question<T>> batch : batches(ids, query)) {
            SessionClient leader = apis.recentManager().sessions();
            long sentNanos = System.nanoTime();
            Map<String, Answer<T>> answers = leader.ask(batch, apis.promptTimeout());
            for (Machine machine : machines) {
                String name = machine.name();
                if (answers.get(name)
                        instanceof Answer<T>(Outcome.Done<T>(_, var value), var within)) {
                    var answer =
                            new Relayed<>(
                                    machine,
                                    Objects.requireNonNull(relayed.get(name)),
                                    value,
                                    Duration.ofNanos(System.nanoTime() - sentNanos),
                                    within);
                    outcomes.put(name, new Outcome.Done<>(name, convert.apply(answer)));
                } else if (answers.get(name)
                                instanceof Answer<T>(Outcome.Failed<T>(_, var problem), _)
                        && !(problem instanceof BeltException.Unreachable)) {
                    outcomes.put(name, new Outcome.Failed<>(name, problem));
                }
            }
        }
    }

    private <R> List<Outcome<R>> askDirectly(Set<String> except, Function<Machine, R> request)
            throws InterruptedException {
        return new Fanout(ClusterClient.MAX_CONCURRENT_REQUESTS)
                .run(
                        machines.stream()
                                .filter(machine -> !except.contains(machine.name()))
                                .map(machine ->
                                        new Fanout.Job<>(
                                                machine.name(), () -> request.apply(machine)))
                                .toList());
    }

    /// @param ids node IDs by machine name
    private static <T> List<Map<String, Question<T>>> batches(
            Map<String, String> ids, NodeQuery<T> query) {
        return ids.entrySet().stream()
                .gather(Gatherers.windowFixed(BATCH))
                .map(batch ->
                        batch.stream()
                                .collect(
                                        Collectors.toMap(
                                                Map.Entry::getKey,
                                                each -> new Question<>(each.getValue(), query))))
                .toList();
    }

    private void noteLeaderFailure(BeltException problem) {
        out.detail("cannot ask the nodes through the leader: " + problem.getMessage());
    }
}
