package belt.control.drain;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.control.ops.DrainChange;
import belt.model.Availability;
import belt.model.Node;
import belt.model.TypedResource;
import belt.model.drain.Drain;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Carries out all drains, one transaction at a time. Each step is derived from the store alone, so a new leader continues where the last
/// one stopped. It reads the tasks at intervals instead of watching them, so that it costs nothing while no node is being drained.
public final class Drains implements ControlLoop {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /// The pause after a round grows with its cost: writers wait while it reads tasks, and each step logs all members of a drain.
    private static final Duration PAUSE_PER_TASK = Duration.ofNanos(2_000);

    private static final Duration PAUSE_PER_MEMBER = Duration.ofNanos(100_000);

    /// How long a drain that has ended is kept.
    private static final Duration RETENTION = Duration.ofHours(1);

    private final Outbox outbox;
    private final InstantSource clock;
    private @Nullable Store store;
    private Instant openedAt = Instant.EPOCH;
    private @Nullable Instant due;
    private Instant restUntil = Instant.EPOCH;
    private boolean watchesNodes;
    private boolean proposing;

    public Drains(Outbox outbox, InstantSource clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "drains";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        proposing = false;
        openedAt = clock.instant();
        due = openedAt;
        restUntil = openedAt;
        return opened.watch(_ -> {}, Change.OfResource.class, Change.OfNode.class);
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
                    after != null && after.kind().equals(Drain.KIND.name());
            case Change.OfNode(var before, var after) ->
                    watchesNodes && changesAvailability(before, after);
            default -> false;
        };
    }

    private static boolean changesAvailability(@Nullable Node before, @Nullable Node after) {
        return before != null
                && (after == null || before.spec().availability() != after.spec().availability());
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
            outbox.propose(
                    actions,
                    result -> {
                        proposing = false;
                        due =
                                clock.instant()
                                        .plus(
                                                result instanceof TxResult.Committed
                                                        ? Duration.ZERO
                                                        : INTERVAL);
                    });
        }
    }

    /// The next transaction, or an empty list. Also schedules the next check.
    private List<Action> next(View view, Instant now) {
        List<TypedResource<Drain>> all =
                view.resources(Drain.KIND).stream().map(Drain.KIND::typed).toList();
        // The drain that has waited the longest gets a free budget first, so a large one starves no
        // other.
        List<TypedResource<Drain>> open =
                all.stream()
                        .filter(each -> each.value().state().isOpen())
                        .sorted(Comparator.comparing(each -> each.value().progressAt()))
                        .toList();
        watchesNodes =
                !open.isEmpty() || all.stream().anyMatch(each -> awaitsRemoval(view, each.value()));
        var tasks = new TaskSurvey(view, now, openedAt);
        for (TypedResource<Drain> each : open) {
            var change = new DrainChange(view, each, open, now);
            new DrainStep(view, change, tasks).run();
            List<Action> actions = change.actions();
            restUntil = now.plus(PAUSE_PER_TASK.multipliedBy(tasks.tasksRead()));
            if (!actions.isEmpty()) {
                restUntil =
                        restUntil.plus(
                                PAUSE_PER_MEMBER.multipliedBy(each.value().members().size()));
                return actions;
            }
        }
        Optional<TypedResource<Drain>> oldest =
                all.stream()
                        .filter(each ->
                                !each.value().state().isOpen()
                                        && !awaitsRemoval(view, each.value()))
                        .min(Comparator.comparing(Drains::expiry));
        due =
                open.stream().anyMatch(each -> awaitsTasks(each.value()))
                        ? now.plus(INTERVAL)
                        : oldest.map(Drains::expiry).orElse(null);
        return oldest.filter(each -> !now.isBefore(expiry(each))).stream()
                .<Action>map(each ->
                        new Action.RemoveResource(
                                Drain.KIND.name(), each.name(), each.meta().version()))
                .toList();
    }

    private static boolean awaitsTasks(Drain drain) {
        return drain.state() != Drain.State.HELD
                || !drain.membersAt(Drain.Stage.RETURNING).isEmpty();
    }

    /// Such a drain is kept, because it may be the only sign that its command was killed.
    private static boolean awaitsRemoval(View view, Drain drain) {
        return drain.state() == Drain.State.DONE
                && drain.leaving().stream()
                        .flatMap(member -> view.node(member.node()).stream())
                        .anyMatch(node -> node.spec().availability() == Availability.DRAIN);
    }

    private static Instant expiry(TypedResource<Drain> ended) {
        return ended.meta().updatedAt().plus(RETENTION);
    }

    @Override
    public @Nullable Instant due() {
        if (proposing || due == null) {
            return null;
        }
        return due.isBefore(restUntil) ? restUntil : due;
    }
}
