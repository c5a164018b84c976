package belt.operations.membership.kernel;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeQuery;
import belt.client.NodeSummary;
import belt.client.SessionClient;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.NameRanges;
import belt.core.NaturalOrder;
import belt.core.Outcome;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.kernel.KernelSettings;
import belt.model.kernel.KernelStatus;
import belt.model.kernel.KernelValue;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Polling;
import belt.operations.workspace.cluster.FolderRole;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.state.ClusterState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Stores the cluster's kernel settings, and asks the nodes about them through the leader. It connects to no worker.
public final class KernelTuning {
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

    /// Bounds the size of a request, in which each preview repeats the policy.
    private static final int BATCH = 500;

    private final ClusterState cluster;
    private final Apis apis;
    private final Polling polling;

    public KernelTuning(ClusterState cluster, Apis apis, Polling polling) {
        this.cluster = cluster;
        this.apis = apis;
        this.polling = polling;
    }

    /// @param selected names of machines; empty for all nodes
    public TunePlan plan(TuneRequest request, List<String> selected) throws InterruptedException {
        FolderRole.requireAdmin(cluster, "tune nodes");
        ClusterClient manager = apis.manager().client();
        MachineNodes all = apis.machineNodes(manager.nodes().list());
        requireUpgradedManagers(all);
        KernelSettings stored = read(manager);
        NodeQuery<KernelStatus> preview =
                NodeQuery.kernel(request.applyTo(stored.policy()), request.mode());
        var nodes = new HashMap<>(all.byName());
        nodes.values().removeIf(NodeSummary::waits);
        List<String> names =
                selected.isEmpty()
                        ? nodes.keySet().stream().sorted(NaturalOrder.INSTANCE).toList()
                        : selected;
        nodes.keySet().retainAll(new HashSet<>(names));
        Map<String, Outcome<KernelStatus>> answers = ask(nodes, preview, 0);
        var plan =
                new TunePlan(
                        request,
                        stored,
                        nodes,
                        names.stream()
                                .map(name -> answers.getOrDefault(name, outside(name)))
                                .toList(),
                        all.all().stream()
                                .map(node -> new NodeId(node.id()))
                                .collect(Collectors.toSet()));
        request.minimums().keySet().forEach(key -> requireKnown(key, plan));
        return plan;
    }

    public static KernelSettings read(ClusterClient manager) {
        return manager.resources()
                .find(KernelSettings.KIND, KernelSettings.NAME)
                .orElse(KernelSettings.DEFAULT);
    }

    /// @return the revision that is now stored
    public static long store(ClusterClient manager, UnaryOperator<KernelSettings> edit) {
        return manager.resources()
                .change(
                        KernelSettings.KIND,
                        KernelSettings.NAME,
                        stored -> Optional.of(edit.apply(stored.orElse(KernelSettings.DEFAULT))))
                .orElseThrow()
                .revision();
    }

    /// Stores the settings, and waits for the selected nodes that have answered the preview.
    ///
    /// @return an outcome for each preview
    public List<Outcome<KernelStatus>> apply(TunePlan plan) throws InterruptedException {
        var revision = new AtomicLong();
        apis.changeThroughElections(
                "the managers have the kernel settings",
                manager -> revision.set(store(manager, plan::applyTo)));
        var answering = new HashMap<>(plan.nodes());
        answering.keySet().removeAll(OutcomeSummary.failed(plan.previews()));
        Map<String, Outcome<KernelStatus>> results =
                ask(answering, NodeQuery.kernel(), revision.get());
        return plan.previews().stream()
                .map(each -> results.getOrDefault(each.node(), each))
                .toList();
    }

    /// @throws BeltException.Refused if a manager could not distribute the settings
    public static void requireUpgradedManagers(MachineNodes nodes) {
        List<String> older =
                nodes.all().stream()
                        .filter(node -> node.manager() && !node.description().knowsKernelSettings())
                        .map(nodes::nameOf)
                        .toList();
        if (!older.isEmpty()) {
            throw new BeltException.Refused(
                            ClientProblem.NOT_UNDERSTOOD,
                            "beltd on "
                                    + NameRanges.abbreviate(older)
                                    + " is too old to distribute kernel settings")
                    .withRemedy("belt upgrade");
        }
    }

    /// A key that no node has is probably mistyped.
    private static void requireKnown(String key, TunePlan plan) {
        List<KernelValue> seen =
                OutcomeSummary.values(plan.previews()).stream()
                        .flatMap(status -> status.values().stream())
                        .filter(value -> value.key().equals(key))
                        .toList();
        if (!seen.isEmpty()
                && seen.stream().allMatch(value -> value.state() == KernelValue.State.MISSING)) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, key + " is not a numeric kernel setting on any node");
        }
    }

    /// Repeats the query until each node has answered with this revision or a later one, or no more of them do.
    private Map<String, Outcome<KernelStatus>> ask(
            Map<String, NodeSummary> nodes, NodeQuery<KernelStatus> query, long revision)
            throws InterruptedException {
        var outcomes = new HashMap<String, Outcome<KernelStatus>>();
        var pending = new HashMap<String, SessionClient.Question<KernelStatus>>();
        nodes.forEach((name, node) -> {
            if (node.state() == NodeState.DOWN) {
                outcomes.put(name, away(name, "is down"));
            } else if (!node.description().knowsKernelSettings()) {
                outcomes.put(name, outdated(name));
            } else {
                outcomes.put(name, away(name, "has not confirmed the settings"));
                pending.put(name, new SessionClient.Question<>(node.id(), query));
            }
        });
        var stalled = new AtomicReference<>(Deadline.in(apis.promptTimeout()));
        polling.whileAdvancing(pending::size)
                .until(() -> {
                    askOnce(pending)
                            .forEach((name, answer) ->
                                    findFinal(name, answer.outcome(), revision)
                                            .ifPresent(outcome -> {
                                                outcomes.put(name, outcome);
                                                pending.remove(name);
                                                stalled.set(Deadline.in(apis.promptTimeout()));
                                            }));
                    return pending.isEmpty() || Objects.requireNonNull(stalled.get()).passed();
                });
        return outcomes;
    }

    private Map<String, SessionClient.Answer<KernelStatus>> askOnce(
            Map<String, SessionClient.Question<KernelStatus>> questions)
            throws InterruptedException {
        var answers = new HashMap<String, SessionClient.Answer<KernelStatus>>();
        SessionClient leader = apis.manager().client().sessions();
        for (var batch :
                questions.entrySet().stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            answers.putAll(
                    leader.ask(
                            batch.stream()
                                    .collect(
                                            Collectors.toMap(
                                                    Map.Entry::getKey, Map.Entry::getValue)),
                            QUERY_TIMEOUT));
        }
        if (answers.isEmpty() && !questions.isEmpty()) {
            throw new BeltException.MissingCredentials(
                    ClientProblem.NOT_LET_IN, "tuning nodes needs the role admin");
        }
        return answers;
    }

    /// Empty if the node has to be asked again.
    private static Optional<Outcome<KernelStatus>> findFinal(
            String name, Outcome<KernelStatus> answer, long revision) {
        return switch (answer) {
            case Outcome.Failed<KernelStatus>(_, BeltException.Unreachable _) -> Optional.empty();
            case Outcome.Failed<KernelStatus>(_, var problem) ->
                    Optional.of(new Outcome.Failed<>(name, problem));
            case Outcome.Done<KernelStatus>(_, var status) when status.revision() < revision ->
                    Optional.empty();
            case Outcome.Done<KernelStatus>(_, var status) when status.error().isEmpty() ->
                    Optional.of(new Outcome.Done<>(name, status));
            case Outcome.Done<KernelStatus>(_, var status) ->
                    Optional.of(failed(name, status.error()));
        };
    }

    /// The same outcome, or a failure if the node has rejected a value.
    public static Outcome<KernelStatus> judge(Outcome<KernelStatus> outcome) {
        String rejections =
                OutcomeSummary.values(List.of(outcome)).stream()
                        .flatMap(status -> status.values().stream())
                        .filter(KernelValue::isRejected)
                        .map(KernelValue::describeRejection)
                        .collect(Collectors.joining("; "));
        return rejections.isEmpty() ? outcome : failed(outcome.node(), rejections);
    }

    private static Outcome<KernelStatus> failed(String name, String reason) {
        return new Outcome.Failed<>(
                name,
                new BeltException.OperationFailed(OperateProblem.NOT_TUNED, name + ": " + reason));
    }

    private static Outcome<KernelStatus> away(String name, String state) {
        return new Outcome.Failed<>(
                name,
                new BeltException.Unreachable(
                                OperateProblem.NOT_READY,
                                name
                                        + " "
                                        + state
                                        + "; it follows the cluster's settings when it reconnects")
                        .withRemedy("belt doctor " + name));
    }

    private static Outcome<KernelStatus> outdated(String name) {
        return new Outcome.Failed<>(
                name,
                new BeltException.Refused(
                                ClientProblem.NOT_UNDERSTOOD,
                                name
                                        + " has an older beltd; it follows the cluster's settings after its upgrade")
                        .withRemedy("belt upgrade"));
    }

    private static Outcome<KernelStatus> outside(String name) {
        return new Outcome.Failed<>(
                name,
                new BeltException.Conflict(
                                OperateProblem.NOT_TUNED, name + " is not in the cluster")
                        .withRemedy("belt node ls"));
    }
}
