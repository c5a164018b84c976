package belt.control.upgrade;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.control.ops.UpgradeChange;
import belt.model.TypedResource;
import belt.model.upgrade.UpgradeRequest.Selection;
import belt.model.upgrade.WorkerUpgrade;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Carries out the upgrades of workers, one transaction at a time. Each step is derived from the store alone, so a new leader continues
/// where the last one stopped. The dispatcher turns the stored wave into orders.
public final class WorkerUpgrades implements ControlLoop {

    /// The reports of a wave that arrive within this time share a transaction.
    private static final Duration BATCHING = Duration.ofMillis(100);

    /// Timeouts and other operations are checked this often while an upgrade is busy or waits.
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /// How long an upgrade that has ended is kept.
    private static final Duration RETENTION = Duration.ofHours(1);

    private final Outbox outbox;
    private final InstantSource clock;
    private @Nullable Store store;
    private Instant openedAt = Instant.EPOCH;
    private @Nullable Instant due;
    private boolean busy;
    private Set<String> replaced = Set.of();
    private boolean proposing;

    public WorkerUpgrades(Outbox outbox, InstantSource clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "upgrades";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        proposing = false;
        openedAt = clock.instant();
        due = openedAt;
        return opened.watch(_ -> {}, Change.OfResource.class, Change.OfNode.class);
    }

    @Override
    public void observe(List<Change> changes) {
        Instant soon = clock.instant().plus(BATCHING);
        if ((due == null || soon.isBefore(due)) && changes.stream().anyMatch(this::matters)) {
            due = soon;
        }
    }

    private boolean matters(Change change) {
        return switch (change) {
            case Change.OfResource(_, var after) ->
                    after != null && after.kind().equals(WorkerUpgrade.KIND.name());
            case Change.OfNode(_, var after) ->
                    busy
                            || (after != null
                                    && replaced.contains(after.description().installed().digest()));
            default -> false;
        };
    }

    @Override
    public void decide() {
        Instant now = clock.instant();
        Instant next = due();
        if (next == null || now.isBefore(next)) {
            return;
        }
        List<Action> actions = Objects.requireNonNull(store).read(view -> next(view, now));
        if (!actions.isEmpty()) {
            proposing = true;
            due = now.plus(BATCHING);
            outbox.propose(actions, _ -> proposing = false);
        }
    }

    /// The next transaction, or an empty list. Also schedules the next check.
    private List<Action> next(View view, Instant now) {
        List<TypedResource<WorkerUpgrade>> all = UpgradeChange.list(view);
        busy =
                all.stream()
                        .map(TypedResource::value)
                        .anyMatch(each ->
                                each.isBusy() || (each.standing() && !each.note().isEmpty()));
        replaced =
                all.stream()
                        .map(TypedResource::value)
                        .filter(WorkerUpgrade::standing)
                        .flatMap(each -> each.terms().replaced().stream())
                        .collect(Collectors.toSet());
        for (TypedResource<WorkerUpgrade> each : all) {
            List<Action> actions = new UpgradeStep(view, each, now, openedAt).run();
            if (!actions.isEmpty()) {
                return actions;
            }
        }
        Optional<TypedResource<WorkerUpgrade>> oldest =
                all.stream()
                        .filter(each -> !each.value().isBusy() && !each.value().standing())
                        .min(Comparator.comparing(WorkerUpgrades::expiry));
        due = busy ? now.plus(INTERVAL) : oldest.map(WorkerUpgrades::expiry).orElse(null);
        return oldest.filter(each -> !now.isBefore(expiry(each))).stream()
                .flatMap(each ->
                        Stream.concat(
                                view.resource(WorkerUpgrade.KIND, each.name()).stream(),
                                view.resource(Selection.KIND, each.name()).stream()))
                .<Action>map(each ->
                        new Action.RemoveResource(each.kind(), each.name(), each.meta().version()))
                .toList();
    }

    private static Instant expiry(TypedResource<WorkerUpgrade> ended) {
        return ended.meta().updatedAt().plus(RETENTION);
    }

    @Override
    public @Nullable Instant due() {
        return proposing ? null : due;
    }
}
