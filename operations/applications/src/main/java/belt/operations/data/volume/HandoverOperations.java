package belt.operations.data.volume;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.model.TypedResource;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeHandover.Signal;
import belt.model.backup.VolumeHandover.State;
import belt.model.state.OperationRecord;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.LeaderOperations;
import belt.operations.access.api.Polling;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The restores, moves and recoveries of volumes that the leader runs.
public record HandoverOperations(Apis apis, Polling polling, InstantSource clock)
        implements LeaderOperations {
    private static final Duration SHOWN = Duration.ofHours(1);

    @Override
    public String kind() {
        return VolumeHandover.OPERATION;
    }

    @Override
    public List<Entry> list() throws InterruptedException {
        Instant limit = clock.instant().minus(SHOWN);
        return stored().stream()
                .filter(each -> !each.value().hasEnded() || each.meta().updatedAt().isAfter(limit))
                .sorted(Comparator.comparing(each -> each.meta().createdAt()))
                .map(HandoverOperations::entry)
                .toList();
    }

    private static Entry entry(TypedResource<VolumeHandover> stored) {
        VolumeHandover handover = stored.value();
        String command =
                handover.automatic()
                        ? "automatic recovery of " + handover.hostname()
                        : handover.isRecovery()
                                ? "belt node replace " + handover.hostname()
                                : handover.origin().command();
        return new Entry(
                handover.operation(),
                stateOf(handover),
                handover.origin().who(),
                command,
                stored.meta().createdAt(),
                String.join(", ", handover.volumes()) + ": " + HandoverReport.progress(handover));
    }

    private static OperationRecord.State stateOf(VolumeHandover handover) {
        if (handover.state() == State.FAILED || !handover.error().isEmpty()) {
            return OperationRecord.State.FAILED;
        }
        if (handover.cause() == VolumeHandover.Cause.CANCELED) {
            return OperationRecord.State.CANCELLING;
        }
        return handover.hasEnded() ? OperationRecord.State.DONE : OperationRecord.State.RUNNING;
    }

    @Override
    public void follow(String id, Progress progress) throws InterruptedException {
        VolumeHandover first = require(id);
        String subject = String.join(", ", first.volumes());
        VolumeHandover ended =
                await(
                        first.id(),
                        VolumeHandover::hasEnded,
                        each -> progress.state(subject, HandoverReport.progress(each.value())));
        new HandoverReport(ended, hostnames()).print(progress::note, progress::note);
        progress.done(subject, HandoverReport.progress(ended));
    }

    @Override
    public String effectOfCancel(String id) throws InterruptedException {
        VolumeHandover handover = require(id);
        if (!handover.isUndecided()) {
            throw notCancelable(
                    id,
                    "operation %s cannot be canceled: %s"
                            .formatted(id, HandoverReport.progress(handover)));
        }
        String volumes = String.join(", ", handover.volumes());
        if (handover.state() == State.REPLACING) {
            return "the node paths among " + volumes + " may already have been replaced";
        }
        return "volume "
                + volumes
                + " keeps its data and its node"
                + (handover.automatic() ? ", until the next automatic attempt" : "");
    }

    @Override
    public void cancel(String id) throws InterruptedException {
        try {
            signal(require(id).id(), Signal.CANCEL);
        } catch (BeltException.Conflict e) {
            throw notCancelable(id, String.valueOf(e.getMessage()));
        }
    }

    private static BeltException notCancelable(String id, String message) {
        return new BeltException.Refused(ClientProblem.REFUSED, message)
                .withRemedy("belt op attach " + id);
    }

    void submit(HandoverRequest request) throws InterruptedException {
        try {
            repeat(
                    "the leader has accepted the request",
                    manager -> manager.volumes().submit(request));
        } catch (BeltException.Conflict e) {
            throw new BeltException.Conflict(
                            VolumeProblem.IN_USE, String.valueOf(e.getMessage()), e)
                    .withRemedy("belt op ls");
        } catch (BeltException.StillRunning | BeltException.Unreachable e) {
            throw e.withDetail(
                            "the leader may have accepted it as "
                                    + VolumeHandover.operation(request.id()))
                    .withRemedy("belt op ls");
        }
    }

    void signal(String id, Signal signal) throws InterruptedException {
        repeat("the leader has responded", manager -> manager.volumes().signal(id, signal));
    }

    /// Repeats a request until its outcome is known.
    private void repeat(String what, Consumer<ClusterClient> request) throws InterruptedException {
        polling.require(
                what,
                CoreProblem.DEADLINE,
                () -> {
                    request.accept(apis.recentManager());
                    return true;
                });
    }

    /// Each step gets the whole timeout. The leader limits how long the tasks may take to stop.
    ///
    /// @param id that of the handover
    /// @param seen is given each state that is read
    VolumeHandover await(
            String id,
            Predicate<VolumeHandover> reached,
            Consumer<TypedResource<VolumeHandover>> seen)
            throws InterruptedException {
        String operation = VolumeHandover.operation(id);
        var latest = new AtomicReference<@Nullable VolumeHandover>();
        var advances = new AtomicLong();
        try {
            polling.whileAdvancing(advances::get)
                    .require(
                            "operation " + operation + " has finished",
                            CoreProblem.DEADLINE,
                            () -> {
                                TypedResource<VolumeHandover> stored = requireStored(operation);
                                VolumeHandover now = stored.value();
                                if (!now.equals(latest.getAndSet(now))
                                        || now.state() == State.STOPPING) {
                                    advances.incrementAndGet();
                                }
                                seen.accept(stored);
                                return reached.test(now);
                            });
        } catch (BeltException.StillRunning e) {
            VolumeHandover last = latest.get();
            throw (last == null ? e : e.withDetail("last step: " + HandoverReport.progress(last)))
                    .withRemedy("belt op attach " + operation);
        }
        return Objects.requireNonNull(latest.get());
    }

    /// @throws BeltException if it has failed
    void report(VolumeHandover ended, Reporter out) throws InterruptedException {
        new HandoverReport(ended, hostnames()).print(out::say, out::warn);
    }

    private Map<String, String> hostnames() throws InterruptedException {
        return apis.recentManager().nodes().list().stream()
                .collect(Collectors.toMap(NodeSummary::id, NodeSummary::hostname));
    }

    private VolumeHandover require(String operation) throws InterruptedException {
        return requireStored(operation).value();
    }

    private TypedResource<VolumeHandover> requireStored(String operation)
            throws InterruptedException {
        return stored().stream()
                .filter(each -> each.value().operation().equals(operation))
                .findFirst()
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        ClientProblem.NOT_FOUND,
                                        "the leader has no operation " + operation)
                                .withRemedy("belt op ls"));
    }

    private List<TypedResource<VolumeHandover>> stored() throws InterruptedException {
        return apis.recentManager().resources().list(VolumeHandover.KIND);
    }
}
