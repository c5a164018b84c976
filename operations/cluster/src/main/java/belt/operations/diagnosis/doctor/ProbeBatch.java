package belt.operations.diagnosis.doctor;

import belt.client.ClientProblem;
import belt.client.NodeQuery;
import belt.client.SessionClient;
import belt.client.SessionClient.Answer;
import belt.client.SessionClient.Question;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.access.api.Apis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Requests that must all run at the same time, whatever `--parallel` says: each node hears only what the others send meanwhile.
/// Their callbacks get the elapsed time, and run afterwards on the caller's thread, in the order of the requests. Used once.
final class ProbeBatch {
    private final Apis apis;
    private final List<BiConsumer<BeltException, Duration>> onFailure = new ArrayList<>();
    private final Map<Integer, Fanout.Job<Consumer<Duration>>> direct = new LinkedHashMap<>();
    private final Map<Integer, Question<Consumer<Duration>>> relayed = new LinkedHashMap<>();
    private final Map<Integer, Answer<Consumer<Duration>>> answers = new ConcurrentHashMap<>();

    ProbeBatch(Apis apis) {
        this.apis = apis;
    }

    <T> void ask(
            Known node,
            NodeQuery<T> query,
            BiConsumer<T, Duration> done,
            BiConsumer<BeltException, Duration> failed) {
        if (node.relayed()) {
            relayed.put(
                    onFailure.size(),
                    new Question<>(node.info().id(), query.map(value -> bind(done, value))));
            onFailure.add(failed);
        } else {
            call(node, () -> apis.of(node.machine()).ask(query), done, failed);
        }
    }

    <T> void call(
            Known node,
            Callable<T> work,
            BiConsumer<T, Duration> done,
            BiConsumer<BeltException, Duration> failed) {
        direct.put(onFailure.size(), new Fanout.Job<>(node.name(), () -> bind(done, work.call())));
        onFailure.add(failed);
    }

    private static <T> Consumer<Duration> bind(BiConsumer<T, Duration> done, T value) {
        return elapsed -> done.accept(value, elapsed);
    }

    /// @param timeout how long the leader waits for nodes
    /// @throws BeltException.Conflict if another examination is running
    void run(Duration timeout) throws InterruptedException {
        var jobs = new ArrayList<Fanout.Job<Boolean>>();
        if (!relayed.isEmpty()) {
            SessionClient leader = apis.recentManager().sessions();
            jobs.add(
                    new Fanout.Job<>(
                            "leader",
                            () -> {
                                answers.putAll(leader.ask(relayed, timeout));
                                return true;
                            }));
        }
        long startNanos = System.nanoTime();
        direct.forEach((number, job) ->
                jobs.add(
                        new Fanout.Job<>(
                                job.node(),
                                () -> {
                                    var outcome = Fanout.outcome(job);
                                    answers.put(
                                            number,
                                            new Answer<>(
                                                    outcome,
                                                    Duration.ofNanos(
                                                            System.nanoTime() - startNanos)));
                                    return true;
                                })));
        for (Outcome<Boolean> outcome : new Fanout(jobs.size()).run(jobs)) {
            if (outcome instanceof Outcome.Failed<Boolean>(_, var problem)) {
                throw problem; // a failure of the leader says nothing about the nodes
            }
        }
        for (int number = 0; number < onFailure.size(); number++) {
            deliver(number);
        }
    }

    private void deliver(int number) {
        Answer<Consumer<Duration>> answer = answers.get(number);
        if (answer == null) {
            throw new BeltException.Unreachable(
                            ClientProblem.UNAVAILABLE,
                            "the leader stopped relaying probes during the diagnosis")
                    .withRemedy("belt doctor");
        }
        switch (answer.outcome()) {
            case Outcome.Done(_, var done) -> done.accept(answer.within());
            case Outcome.Failed(_, BeltException.Conflict running) -> throw running;
            case Outcome.Failed(_, var problem) ->
                    onFailure.get(number).accept(problem, answer.within());
        }
    }
}
