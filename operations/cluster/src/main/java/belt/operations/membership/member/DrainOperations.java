package belt.operations.membership.member;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.NameRanges;
import belt.core.ShellWords;
import belt.model.Availability;
import belt.model.NodeId;
import belt.model.TypedResource;
import belt.model.drain.Drain;
import belt.model.drain.Drain.Stage;
import belt.model.state.OperationRecord;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.LeaderOperations;
import belt.operations.membership.tracking.ClusterOperation;
import belt.operations.membership.tracking.OperationProblem;
import belt.operations.membership.tracking.OperationRecords;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The leader's drains in `belt op`.
public record DrainOperations(Apis apis, Drainer drainer, InstantSource clock)
        implements LeaderOperations {
    /// How long {@link #follow} gives a command that is still running to remove its next empty node.
    private static final Duration REMOVAL_TIME = Duration.ofSeconds(30);

    private static final Duration INTERVAL = Duration.ofMillis(500);

    @Override
    public String kind() {
        return Drain.KIND.name();
    }

    /// Omits the finished waves of upgrades, which have a record of their own.
    @Override
    public List<Entry> list() throws InterruptedException {
        List<TypedResource<Drain>> drains = apis.manager().client().drains().list();
        List<NodeSummary> nodes =
                drains.stream().allMatch(each -> each.value().leaving().isEmpty())
                        ? List.of()
                        : apis.recentManager().nodes().list();
        return drains.stream()
                .filter(each ->
                        each.value().purpose() != Drain.Purpose.MAINTENANCE
                                || each.value().state() != Drain.State.DONE)
                .sorted(Comparator.comparing(each -> each.meta().createdAt()))
                .map(each -> entry(each, notRemoved(each.value(), nodes)))
                .toList();
    }

    /// The nodes of a finished drain that still wait for its command to remove them.
    private static List<NodeSummary> notRemoved(Drain drain, List<NodeSummary> nodes) {
        if (drain.state() != Drain.State.DONE) {
            return List.of();
        }
        Set<String> leaving =
                drain.leaving().stream()
                        .map(member -> member.node().value())
                        .collect(Collectors.toSet());
        return nodes.stream()
                .filter(node ->
                        leaving.contains(node.id()) && node.availability() == Availability.DRAIN)
                .sorted(Comparator.comparing(NodeSummary::hostname))
                .toList();
    }

    private static String notRemovedText(List<NodeSummary> left) {
        return NameRanges.summarize(left.stream().map(NodeSummary::hostname).toList())
                + ": drained but not removed";
    }

    /// The original `belt rm` may name machines that are gone.
    private String again(Drain drain, List<NodeSummary> left) {
        return drain.command().startsWith("belt rm ")
                ? "belt rm "
                        + ShellWords.join(
                                left.stream().map(apis.machineNodes(left)::nameOf).toList())
                : drain.command();
    }

    private Entry entry(TypedResource<Drain> stored, List<NodeSummary> left) {
        Drain drain = stored.value();
        OperationRecord.State state =
                switch (drain.state()) {
                    case DRAINING -> OperationRecord.State.RUNNING;
                    case HELD ->
                            isHeld(drain)
                                    ? OperationRecord.State.PAUSED
                                    : OperationRecord.State.RUNNING;
                    case REVERTING -> OperationRecord.State.CANCELLING;
                    case DONE ->
                            left.isEmpty()
                                    ? OperationRecord.State.DONE
                                    : OperationRecord.State.PAUSED;
                    case FAILED -> OperationRecord.State.FAILED;
                };
        return new Entry(
                Drain.operationId(stored.name()),
                state,
                drain.who(),
                left.isEmpty() ? drain.command() : again(drain, left),
                stored.meta().createdAt(),
                left.isEmpty() ? progress(drain) : notRemovedText(left));
    }

    private static boolean isHeld(Drain drain) {
        return drain.state() == Drain.State.HELD && !drain.membersAt(Stage.EMPTY).isEmpty();
    }

    private static String progress(Drain drain) {
        if (!drain.state().isOpen() && !drain.failures().isEmpty()) {
            return drain.failures().getFirst().message();
        }
        if (!drain.waiting().isEmpty()) {
            return drain.waiting();
        }
        List<Drain.Member> empty = drain.membersAt(Stage.EMPTY);
        if (drain.state() == Drain.State.HELD) {
            return empty.isEmpty()
                    ? names(drain.membersAt(Stage.RETURNING)) + ": " + text(Stage.RETURNING)
                    : names(empty) + ": drained for maintenance";
        }
        List<Drain.Member> evicted = drain.membersAt(Stage.EVICTED);
        return empty.size()
                + " of "
                + drain.members().size()
                + " drained"
                + (evicted.isEmpty() ? "" : ", " + names(evicted) + ": " + text(Stage.EVICTED));
    }

    private static String names(List<Drain.Member> members) {
        return NameRanges.summarize(members.stream().map(Drain.Member::hostname).toList());
    }

    private static String text(Stage stage) {
        return switch (stage) {
            case NEW, QUEUED -> "waiting until its services can spare it";
            case EVICTED -> "moving its tasks";
            case EMPTY -> "drained";
            case RETURNING -> "waiting for its tasks to return";
            case RELEASED -> "back in service";
            case FAILED -> "not drained";
        };
    }

    /// Ends when the nodes are empty, also if an upgrade has yet to release them. Fails if no command removes those that are to leave.
    @Override
    public void follow(String id, Progress progress) throws InterruptedException {
        var shown = new HashMap<NodeId, Stage>();
        String name = nameOf(id);
        Drain drain =
                drainer.await(
                        name,
                        each -> {
                            show(each, shown, progress);
                            return !each.state().isOpen() || isHeld(each);
                        });
        drain.warnings().forEach(progress::note);
        Drainer.requireNoFailure(drain);
        if (isHeld(drain)) {
            progress.note("the nodes stay drained until their upgrade continues or is cancelled");
        }
        if (!drain.leaving().isEmpty()) {
            awaitRemoval(drain);
        }
    }

    private void awaitRemoval(Drain drain) throws InterruptedException {
        Duration patience = Collections.min(List.of(REMOVAL_TIME, drainer.timeout()));
        Deadline deadline = Deadline.in(patience);
        List<NodeSummary> left = notRemoved(drain, apis.recentManager().nodes().list());
        while (!left.isEmpty()) {
            if (!deadline.pause(INTERVAL)) {
                throw new BeltException.OperationFailed(
                                OperationProblem.FAILED, notRemovedText(left))
                        .withDetail(
                                "the command that started the drain removes them; if it is no longer running, run it again")
                        .withRemedy(again(drain, left));
            }
            int before = left.size();
            left = notRemoved(drain, apis.recentManager().nodes().list());
            if (left.size() < before) {
                deadline = Deadline.in(patience);
            }
        }
    }

    private static void show(Drain drain, Map<NodeId, Stage> shown, Progress progress) {
        for (Drain.Member member : drain.members()) {
            Stage stage = member.stage();
            if (shown.put(member.node(), stage) != stage) {
                switch (stage) {
                    case EMPTY, RELEASED -> progress.done(member.hostname(), text(stage));
                    case FAILED -> progress.failed(member.hostname(), text(stage));
                    case NEW, QUEUED, EVICTED, RETURNING ->
                            progress.state(member.hostname(), text(stage));
                }
            }
        }
    }

    @Override
    public String effectOfCancel(String id) throws InterruptedException {
        return requireCancellable(id).purpose().revertsOnFailure()
                ? "restore the availability of its nodes"
                : "restore the availability of the nodes that are not empty yet";
    }

    @Override
    public void cancel(String id) throws InterruptedException {
        requireCancellable(id);
        apis.changeThroughElections(
                "the drain is cancelled", manager -> manager.drains().cancel(nameOf(id)));
    }

    private Drain requireCancellable(String id) throws InterruptedException {
        String name = nameOf(id);
        Drain drain =
                apis.manager()
                        .client()
                        .drains()
                        .find(name)
                        .orElseThrow(() -> Drainer.unknown(name));
        if (!drain.state().isOpen()) {
            throw new BeltException.Refused(
                            OperationProblem.NOT_CANCELLABLE, id + " has already ended")
                    .withRemedy("belt node ls");
        }
        Optional<ClusterOperation> upgrade =
                drain.purpose() == Drain.Purpose.MAINTENANCE
                        ? new OperationRecords(apis).findUpgrade(clock.instant())
                        : Optional.empty();
        if (upgrade.isPresent()) {
            throw new BeltException.Refused(
                            OperationProblem.NOT_CANCELLABLE,
                            "'"
                                    + upgrade.get().command()
                                    + "' may be rebooting the nodes of "
                                    + id
                                    + ": cancel the upgrade instead")
                    .withRemedy("belt op cancel " + upgrade.get().id());
        }
        return drain;
    }

    private static String nameOf(String id) {
        return id.substring(id.indexOf('/') + 1);
    }
}
