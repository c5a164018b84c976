package belt.operations.membership.upgrade;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.NameRanges;
import belt.core.Outcome;
import belt.model.NodeId;
import belt.model.TypedResource;
import belt.model.state.OperationRecord;
import belt.model.upgrade.WorkerUpgrade;
import belt.model.upgrade.WorkerUpgrade.Member;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.LeaderOperations;
import belt.operations.access.api.Polling;
import belt.operations.membership.tracking.ClusterOperation;
import belt.operations.membership.tracking.OperationProblem;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.cluster.OutcomeSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The leader's upgrades of workers in `belt op`.
public record UpgradeOperations(Apis apis, Polling polling) implements LeaderOperations {

    @Override
    public String kind() {
        return WorkerUpgrade.KIND.name();
    }

    /// Includes the standing upgrade, however old it is.
    @Override
    public List<Entry> list() throws InterruptedException {
        return stored().stream()
                .map(each ->
                        new Entry(
                                WorkerUpgrade.operationId(each.name()),
                                state(each.value()),
                                each.value().terms().who(),
                                each.value().terms().command(),
                                each.meta().createdAt(),
                                progress(each.value())))
                .toList();
    }

    List<TypedResource<WorkerUpgrade>> stored() throws InterruptedException {
        return apis.recentManager().upgrades().list().stream()
                .sorted(Comparator.comparing(each -> each.meta().createdAt()))
                .toList();
    }

    private static OperationRecord.State state(WorkerUpgrade upgrade) {
        if (upgrade.isBusy()) {
            return upgrade.isInForce()
                    ? OperationRecord.State.RUNNING
                    : OperationRecord.State.CANCELLING;
        }
        return upgrade.state() == WorkerUpgrade.State.DONE
                ? OperationRecord.State.DONE
                : OperationRecord.State.FAILED;
    }

    private static String progress(WorkerUpgrade upgrade) {
        int failed = upgrade.failed().size();
        var parts = new ArrayList<String>();
        parts.add(
                upgrade.upgraded()
                        + (!upgrade.wave().isEmpty()
                                ? " of "
                                        + (upgrade.upgraded()
                                                + failed
                                                + upgrade.wave().size()
                                                + upgrade.remaining())
                                : "")
                        + " upgraded");
        upgrade.failures().stream()
                .limit(1)
                .forEach(each -> parts.add(names(each.members()) + ": " + each.reason()));
        if (!upgrade.wave().isEmpty()) {
            parts.add(names(upgrade.wave()) + ": installing " + version(upgrade));
        } else if (!upgrade.note().isEmpty()) {
            parts.add(upgrade.note());
        } else if (upgrade.standing()) {
            parts.add("workers that return get " + version(upgrade));
        }
        return String.join(", ", parts);
    }

    private static String version(WorkerUpgrade upgrade) {
        return "beltd " + upgrade.terms().bundles().getFirst().version();
    }

    private static String names(List<Member> members) {
        return NameRanges.summarize(members.stream().map(Member::hostname).toList());
    }

    @Override
    public void follow(String id, Progress progress) throws InterruptedException {
        WorkerUpgrade upgrade = await(nameOf(id), progress, new HashSet<>());
        requireNoFailure(upgrade);
        requireCompleted(upgrade);
    }

    private static void requireNoFailure(WorkerUpgrade upgrade) {
        var outcomes = new ArrayList<Outcome<String>>();
        problems(upgrade)
                .forEach((member, problem) ->
                        outcomes.add(new Outcome.Failed<>(member.hostname(), problem)));
        if (upgrade.upgraded() == 0) {
            OutcomeSummary.require(outcomes, UpgradeResult.WHAT);
        } else if (!outcomes.isEmpty()) {
            throw new BeltException.PartlyFailed(
                            CoreProblem.NODES_FAILED,
                            outcomes.size()
                                    + " of "
                                    + (outcomes.size() + upgrade.upgraded())
                                    + " nodes "
                                    + UpgradeResult.WHAT,
                            OutcomeSummary.byReason(outcomes))
                    .withRemedy("belt version --nodes");
        }
    }

    /// For an upgrade that has stopped for another reason than its workers' failures.
    static void requireCompleted(WorkerUpgrade upgrade) {
        if (upgrade.state() != WorkerUpgrade.State.DONE && !upgrade.note().isEmpty()) {
            throw new BeltException.OperationFailed(OperationProblem.FAILED, upgrade.note())
                    .withRemedy("belt version --nodes");
        }
    }

    static Map<Member, BeltException> problems(WorkerUpgrade upgrade) {
        var problems = new LinkedHashMap<Member, BeltException>();
        for (WorkerUpgrade.Failure failure : upgrade.failures()) {
            for (Member member : failure.members()) {
                var problem =
                        new BeltException.OperationFailed(
                                UpgradeProblem.WORKER_FAILED,
                                member.hostname() + ": " + failure.reason());
                problems.put(
                        member,
                        failure.log().isEmpty() ? problem : problem.withDetail(failure.log()));
            }
        }
        return problems;
    }

    /// Waits for as long as the cluster responds.
    ///
    /// @param ended receives the nodes whose end was shown
    WorkerUpgrade await(String name, Progress progress, Set<NodeId> ended)
            throws InterruptedException {
        var responses = new AtomicLong();
        var latest = new AtomicReference<@Nullable WorkerUpgrade>();
        boolean over =
                polling.whileAdvancing(responses::get)
                        .until(() -> {
                            WorkerUpgrade upgrade = require(name);
                            responses.incrementAndGet();
                            show(latest.getAndSet(upgrade), upgrade, progress, ended);
                            return !upgrade.isBusy();
                        });
        if (!over) {
            String id = WorkerUpgrade.operationId(name);
            throw new BeltException.StillRunning(
                            OperateProblem.NOT_READY,
                            "no manager reported on "
                                    + id
                                    + " in time; the upgrade continues in the cluster")
                    .withRemedy("belt op attach " + id);
        }
        return Objects.requireNonNull(latest.get());
    }

    private static void show(
            @Nullable WorkerUpgrade before,
            WorkerUpgrade now,
            Progress progress,
            Set<NodeId> ended) {
        for (WorkerUpgrade.Failure failure : now.failures()) {
            failure.members().stream()
                    .filter(member -> ended.add(member.node()))
                    .forEach(member -> progress.failed(member.hostname(), failure.reason()));
        }
        Set<Member> earlier = before == null ? Set.of() : Set.copyOf(before.wave());
        Set<NodeId> inWave = now.wave().stream().map(Member::node).collect(Collectors.toSet());
        if (before != null && now.note().isEmpty() && now.state() != WorkerUpgrade.State.FAILED) {
            before.wave().stream()
                    .filter(member ->
                            member.restarting()
                                    && !inWave.contains(member.node())
                                    && ended.add(member.node()))
                    .forEach(member -> progress.done(member.hostname(), "upgraded"));
        }
        now.wave().stream()
                .filter(member -> !earlier.contains(member))
                .forEach(member ->
                        progress.state(
                                member.hostname(),
                                member.restarting() ? "restarting beltd" : "getting the bundle"));
        if (now.isInForce()
                && !now.note().isEmpty()
                && (before == null || !before.note().equals(now.note()))) {
            progress.note("waiting: " + now.note());
        }
    }

    private WorkerUpgrade require(String name) throws InterruptedException {
        return apis.recentManager()
                .upgrades()
                .find(name)
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        OperationProblem.UNKNOWN,
                                        "there is no operation " + WorkerUpgrade.operationId(name))
                                .withRemedy("belt op ls"));
    }

    @Override
    public String effectOfCancel(String id) throws InterruptedException {
        return requireCancellable(id).isBusy()
                ? "upgrade no further workers; the upgraded ones keep their version"
                : "let workers that return or join keep their version";
    }

    @Override
    public void cancel(String id) throws InterruptedException {
        requireCancellable(id);
        stop(nameOf(id));
    }

    void stop(String name) throws InterruptedException {
        apis.changeThroughElections(
                "the upgrade is cancelled", manager -> manager.upgrades().cancel(name));
    }

    /// Cancels what a recorded `belt upgrade` has started, which would continue without it.
    ///
    /// @param all the cluster's operations
    /// @return the IDs of the cancelled upgrades
    public List<String> cancelFor(ClusterOperation operation, List<ClusterOperation> all)
            throws InterruptedException {
        boolean superseded =
                all.stream()
                        .anyMatch(each ->
                                each.isUpgrade()
                                        && each.state().active()
                                        && !each.id().equals(operation.id()));
        if (!operation.isUpgrade()
                || operation.state() == OperationRecord.State.DONE
                || superseded) {
            return List.of();
        }
        var ids = new ArrayList<String>();
        for (TypedResource<WorkerUpgrade> each : stored()) {
            if (each.value().state() == WorkerUpgrade.State.RUNNING
                    && (operation.state() != OperationRecord.State.FAILED
                            || each.value().terms().command().equals(operation.command()))) {
                stop(each.name());
                ids.add(WorkerUpgrade.operationId(each.name()));
            }
        }
        return ids;
    }

    private WorkerUpgrade requireCancellable(String id) throws InterruptedException {
        WorkerUpgrade upgrade = require(nameOf(id));
        if (!upgrade.isInForce()) {
            throw new BeltException.Refused(
                            OperationProblem.NOT_CANCELLABLE, id + " has already ended")
                    .withRemedy("belt version --nodes");
        }
        return upgrade;
    }

    private static String nameOf(String id) {
        return id.substring(id.indexOf('/') + 1);
    }
}
