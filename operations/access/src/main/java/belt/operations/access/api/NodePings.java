package belt.operations.access.api;

import belt.client.ClusterClient;
import belt.client.link.Patience;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.access.api.Apis.Reached;
import belt.operations.access.api.Apis.Targets;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;

/// Pings machines to find out which of them respond, and in which role. Holds no state of its own.
final class NodePings {
    static final Duration HEAD_START = Duration.ofSeconds(1);

    private static final int MAX_PARALLEL = 16;

    private final ApiClients clients;
    private final Targets targets;
    private final ApiCandidates candidates;
    private final Reporter out;

    NodePings(ApiClients clients, Targets targets, ApiCandidates candidates, Reporter out) {
        this.candidates = candidates;
        this.clients = clients;
        this.targets = targets;
        this.out = out;
    }

    /// @param responses how each machine reacted
    record Search(Optional<Reached> best, FirstResponder<Reached> responses) {
        Optional<Reached> findManager() {
            return best.filter(Reached::manager);
        }
    }

    /// Pings that are still open at the end of the search are abandoned silently.
    ///
    /// @param headStart how long only the first machine is waited for
    Search search(List<Machine> machines, Duration headStart) throws InterruptedException {
        var running = new AtomicBoolean(true);
        var responder =
                new FirstResponder<Reached>(
                        machine -> pinged(machine, clients.patience(machine, running::get)),
                        Reached::rank,
                        candidates::likelyManagers);
        try {
            return new Search(responder.run(machines, headStart), responder);
        } finally {
            running.set(false);
        }
    }

    Optional<Reached> findBest(List<Machine> machines, Patience patience)
            throws InterruptedException {

        return new FirstResponder<Reached>(
                        machine -> pinged(machine, patience),
                        Reached::rank,
                        candidates::likelyManagers)
                .run(machines, Duration.ofMillis(HEAD_START.toMillis() / 2));
    }

    /// Like {@link #answering}, this treats a machine that refuses the operator as silent.
    Optional<Reached> findManager(List<Machine> machines) throws InterruptedException {
        var running = new AtomicBoolean(true);
        try {
            return new FirstResponder<Reached>(
                            machine ->
                                    pinged(machine, clients.briefPatience(machine, running::get)),
                            Reached::rank,
                            candidates::likelyManagers)
                    .run(machines, HEAD_START)
                    .filter(Reached::manager);
        } catch (BeltException e) {
            out.detail(String.valueOf(e.getMessage()));
            return Optional.empty();
        } finally {
            running.set(false);
        }
    }

    List<Reached> answering(List<Machine> machines) throws InterruptedException {
        return answering(machines, clients::briefPatience, MAX_PARALLEL);
    }

    List<Reached> answeringPromptly(List<Machine> machines, Predicate<Machine> down)
            throws InterruptedException {
        // Among many doubtful machines some always hang.
        boolean many = machines.size() > MAX_PARALLEL;
        return answering(
                machines,
                machine ->
                        Patience.of(
                                Duration.ofSeconds(1),
                                Duration.ofSeconds(many || down.test(machine) ? 1 : 3)));
    }

    List<Reached> answering(List<Machine> machines, Function<Machine, Patience> patience)
            throws InterruptedException {
        return answering(machines, patience, ClusterClient.MAX_CONCURRENT_REQUESTS);
    }

    private List<Reached> answering(
            List<Machine> machines, Function<Machine, Patience> patience, int parallel)
            throws InterruptedException {
        if (machines.isEmpty() || !clients.certificate().isAvailable()) {
            return List.of();
        }
        var reached = new ArrayList<Reached>();
        for (Outcome<Reached> outcome : new Fanout(parallel).run(pings(machines, patience))) {
            switch (outcome) {
                case Outcome.Done<Reached>(_, var value) -> reached.add(value);
                case Outcome.Failed<Reached>(var node, var problem) ->
                        out.detail(node + ": " + problem.getMessage());
            }
        }
        reached.sort(Comparator.comparingInt(Reached::rank));
        return reached;
    }

    private List<Fanout.Job<Reached>> pings(
            List<Machine> machines, Function<Machine, Patience> patience) {
        return machines.stream()
                .map(machine ->
                        new Fanout.Job<>(
                                machine.name(), () -> pinged(machine, patience.apply(machine))))
                .toList();
    }

    /// Logs in only to nodes that the operator has named: thousands of workers may have joined by themselves, and every
    /// manager has a certificate.
    private Reached pinged(Machine machine, Patience patience) {
        boolean named = !targets.selectors().isEmpty();
        ClusterClient client = clients.client(machine, named && clients.hasSocket(machine));
        return new Reached(machine, client, client.ping(patience));
    }
}
