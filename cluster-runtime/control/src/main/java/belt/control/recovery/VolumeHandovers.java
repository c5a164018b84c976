package belt.control.recovery;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.StoredResource;
import belt.model.backup.VolumeHandover;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Carries out every restore, move and recovery of volumes. Each step is derived from the store alone, so a new leader continues where the
/// last one stopped.
public final class VolumeHandovers implements ControlLoop {
    private static final Duration RETRY = Duration.ofMillis(100);

    /// For timeouts. All other steps follow a change of the store.
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /// How long a handover that has ended is kept.
    private static final Duration RETENTION = Duration.ofHours(1);

    /// The same for a recovery, and with it the alert about the lost writes.
    private static final Duration RECOVERY_RETENTION = Duration.ofDays(1);

    private final Outbox outbox;
    private final InstantSource clock;

    /// The nodes of the handovers that have not ended.
    private final Set<NodeId> involved = new HashSet<>();

    private @Nullable Store store;
    private Instant ledSince = Instant.MIN;
    private @Nullable Instant due;
    private boolean proposing;

    public VolumeHandovers(Outbox outbox, InstantSource clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "volume-handovers";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        proposing = false;
        ledSince = clock.instant();
        due = ledSince;
        return opened.watch(
                _ -> {},
                Change.OfResource.class,
                Change.OfClaim.class,
                Change.OfNode.class,
                Change.OfTask.class);
    }

    @Override
    public void observe(List<Change> changes) {
        if (changes.stream().anyMatch(this::matters)) {
            due = clock.instant();
        }
    }

    private boolean matters(Change change) {
        return switch (change) {
            case Change.OfResource(_, var after) ->
                    after != null
                            && (after.kind().equals(VolumeHandover.KIND.name())
                                    || (after.kind().equals(NodeVolumes.KIND.name())
                                            && involved.contains(new NodeId(after.name()))));
            case Change.OfClaim(_, var after) ->
                    !involved.isEmpty() || (after != null && after.moving());
            case Change.OfNode(var before, _) -> before != null && involved.contains(before.id());
            case Change.OfTask(var before, var after) ->
                    before != null
                            && involved.contains(before.nodeId())
                            && (after == null || after.state().terminal());
            default -> false;
        };
    }

    @Override
    public void decide() {
        Instant now = clock.instant();
        if (proposing || due == null || now.isBefore(due)) {
            return;
        }
        List<Action> actions = Objects.requireNonNull(store).read(view -> next(view, now));
        if (!actions.isEmpty()) {
            proposing = true;
            outbox.propose(
                    actions,
                    result -> {
                        proposing = false;
                        due =
                                clock.instant()
                                        .plus(
                                                result instanceof TxResult.Committed
                                                        ? Duration.ZERO
                                                        : RETRY);
                    });
        }
    }

    /// The next transaction, or an empty list. Also schedules the next check.
    private List<Action> next(View view, Instant now) {
        List<HandoverRun> runs =
                view.resources(VolumeHandover.KIND).stream()
                        .map(stored ->
                                new HandoverRun(
                                        view,
                                        stored,
                                        VolumeHandover.KIND.decode(stored),
                                        now,
                                        ledSince))
                        .toList();
        List<VolumeHandover> all = runs.stream().map(HandoverRun::handover).toList();
        involved.clear();
        all.stream().filter(each -> !each.hasEnded()).forEach(this::involve);
        due = runs.isEmpty() ? null : now.plus(INTERVAL);

        List<Action> releases = HeldClaims.releaseOrphans(view, all);
        if (!releases.isEmpty()) {
            return releases;
        }
        List<Action> removal = SnapshotJobs.removeUnused(view, all);
        if (!removal.isEmpty()) {
            return removal;
        }
        // Those with holds come first, so that they notice a lost one before another takes it.
        return runs.stream()
                .sorted(Comparator.comparing(run -> !run.handover().holdsClaims()))
                .map(run -> run.handover().hasEnded() ? expire(run) : run.next())
                .filter(actions -> !actions.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private void involve(VolumeHandover handover) {
        involved.add(handover.node());
        involved.add(handover.target());
        handover.parts().stream()
                .flatMap(part -> Stream.ofNullable(part.holder()))
                .forEach(involved::add);
    }

    private static List<Action> expire(HandoverRun run) {
        StoredResource stored = run.stored();
        Duration retention = run.handover().isRecovery() ? RECOVERY_RETENTION : RETENTION;
        return stored.meta().updatedAt().plus(retention).isBefore(run.now())
                ? List.of(
                        new Action.RemoveResource(
                                stored.kind(), stored.name(), stored.meta().version()))
                : List.of();
    }

    @Override
    public @Nullable Instant due() {
        return proposing ? null : due;
    }
}
