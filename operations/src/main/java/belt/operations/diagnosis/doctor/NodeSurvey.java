package belt.operations.diagnosis.doctor;

import belt.client.ClusterClient;
import belt.client.NetworkFacts;
import belt.client.NodeInfo;
import belt.client.NodeQuery;
import belt.client.SessionClient.Answer;
import belt.client.SessionClient.Question;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.model.RelayedQuery;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// Collects what nodes know about themselves. Healthy workers are asked through the leader. The operator connects to the managers, to
/// nodes that the leader cannot ask, and to a sample of the others, because only that tests the route to their API.
record NodeSurvey(
        ClusterState cluster,
        Apis apis,
        InstantSource clock,
        int parallel,
        boolean brief,
        Reporter out) {
    static final int DIRECT_SAMPLE = 32;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /// @return one outcome for each machine, in their order
    List<Outcome<Known>> run(List<Machine> machines) throws InterruptedException {
        var outcomes = new HashMap<String, Outcome<Known>>();
        try {
            askLeader(outsideSample(machines), outcomes);
        } catch (BeltException e) {
            out.detail("cannot ask the nodes through the leader: " + e.getMessage());
        }
        List<Fanout.Job<Known>> rest =
                machines.stream()
                        .filter(machine -> !outcomes.containsKey(machine.name()))
                        .map(machine ->
                                new Fanout.Job<>(machine.name(), () -> askDirectly(machine)))
                        .toList();
        new Fanout(parallel).run(rest).forEach(outcome -> outcomes.put(outcome.node(), outcome));
        return machines.stream()
                .map(machine -> Objects.requireNonNull(outcomes.get(machine.name())))
                .toList();
    }

    /// A worker that joined at first boot has no API port to test.
    private List<Machine> outsideSample(List<Machine> machines) {
        var shuffled = new ArrayList<>(machines);
        Collections.shuffle(shuffled);
        Set<String> sample =
                shuffled.stream()
                        .filter(machine -> !Nodes.lacksCertificate(cluster, machine))
                        .limit(DIRECT_SAMPLE)
                        .map(Machine::name)
                        .collect(Collectors.toSet());
        return machines.stream().filter(machine -> !sample.contains(machine.name())).toList();
    }

    private record Worker(Machine machine, String id) {}

    private void askLeader(List<Machine> machines, Map<String, Outcome<Known>> outcomes)
            throws InterruptedException {
        if (machines.isEmpty()) {
            return;
        }
        ClusterClient manager = apis.manager().client();
        MachineNodes nodes = apis.machineNodes(manager.nodes().list());
        var workers = new ArrayList<Worker>();
        for (Machine machine : machines) {
            nodes.findOfMachine(machine.name())
                    .filter(node -> node.ready() && !node.manager())
                    .ifPresent(node -> workers.add(new Worker(machine, node.id())));
        }
        for (int from = 0; from < workers.size(); from += RelayedQuery.MAX_BATCH) {
            List<Worker> batch =
                    workers.subList(from, Math.min(workers.size(), from + RelayedQuery.MAX_BATCH));
            Map<Integer, Answer<NodeInfo>> infos = ask(manager, batch, NodeQuery.info());
            Instant asked = clock.instant();
            ask(manager, batch, NodeQuery.networkFacts(brief))
                    .forEach((index, answer) -> {
                        Machine machine = batch.get(index).machine();
                        String name = machine.name();
                        if (infos.get(index)
                                instanceof
                                Answer<NodeInfo>(Outcome.Done<NodeInfo>(_, var info), _)) {
                            switch (answer.outcome()) {
                                case Outcome.Done<NetworkFacts>(_, var facts) ->
                                        outcomes.put(
                                                name,
                                                new Outcome.Done<>(
                                                        name,
                                                        Known.of(
                                                                machine,
                                                                info,
                                                                facts,
                                                                asked,
                                                                answer.within(),
                                                                true)));
                                case Outcome.Failed<NetworkFacts>(_, BeltException.Unreachable e) ->
                                        out.detail(name + ": " + e.getMessage());
                                case Outcome.Failed<NetworkFacts>(_, var problem) ->
                                        outcomes.put(name, new Outcome.Failed<>(name, problem));
                            }
                        }
                    });
        }
    }

    private static <T> Map<Integer, Answer<T>> ask(
            ClusterClient manager, List<Worker> workers, NodeQuery<T> query) {
        return manager.sessions()
                .ask(
                        workers.stream().map(each -> new Question<>(each.id(), query)).toList(),
                        TIMEOUT);
    }

    private Known askDirectly(Machine machine) {
        ClusterClient client = apis.of(machine);
        // connects, so that the clocks are compared without the handshake's time
        NodeInfo info = client.ask(NodeQuery.info());
        Instant asked = clock.instant();
        NetworkFacts facts = client.ask(NodeQuery.networkFacts(brief));
        return Known.of(
                machine, info, facts, asked, Duration.between(asked, clock.instant()), false);
    }
}
