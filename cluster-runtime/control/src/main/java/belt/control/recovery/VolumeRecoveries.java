package belt.control.recovery;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.StoredResource;
import belt.model.backup.ForcedStop;
import belt.model.backup.PowerOff;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Has the machines of dead nodes forced off, and begins the automatic recoveries of their volumes. {@link VolumeHandovers} carries them out.
public final class VolumeRecoveries implements ControlLoop {
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Outbox outbox;
    private final InstantSource clock;
    private @Nullable Store store;
    private @Nullable Instant due;
    private boolean proposing;

    public VolumeRecoveries(Outbox outbox, InstantSource clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "volume-recoveries";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        proposing = false;
        due = clock.instant();
        return opened.watch(_ -> {}, Change.OfResource.class, Change.OfNode.class);
    }

    @Override
    public void observe(List<Change> changes) {
        for (Change change : changes) {
            if (change instanceof Change.OfResource(_, var after)
                    && after != null
                    && after.kind().equals(PowerOff.KIND.name())) {
                due = clock.instant();
            } else if (change instanceof Change.OfNode(var before, var after)
                    && (isDown(before) || isDown(after))) {
                due = clock.instant();
            }
        }
    }

    private static boolean isDown(@Nullable Node node) {
        return node != null && node.status().state() == NodeState.DOWN;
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
        List<Fencing> dead = Fencing.list(view, now);
        due = dead.isEmpty() && view.resources(PowerOff.KIND).isEmpty() ? null : now.plus(INTERVAL);
        return view.resources(PowerOff.KIND).stream()
                .map(stored -> follow(view, stored, now))
                .filter(actions -> !actions.isEmpty())
                .findFirst()
                .orElseGet(() -> fence(view, dead));
    }

    /// Keeps a request stored for exactly the machines that are to be forced off.
    private static List<Action> fence(View view, List<Fencing> dead) {
        var actions = new ArrayList<Action>();
        var wanted = new HashSet<String>();
        for (Fencing each : dead) {
            if (each.isDue()) {
                wanted.add(each.data().node().id().value());
                if (each.findRequest().isEmpty()) {
                    actions.add(each.request());
                }
            }
        }
        view.resources(ForcedStop.KIND).stream()
                .filter(stored -> !wanted.contains(stored.name()))
                .forEach(stored -> actions.addAll(remove(stored)));
        return actions;
    }

    /// Begins the automatic recoveries that a confirmation permits, or removes it if it is no longer valid.
    private static List<Action> follow(View view, StoredResource confirmation, Instant now) {
        return view.node(new NodeId(confirmation.name()))
                .map(node -> new NodeData(view, node))
                .filter(data -> data.findConfirmation().isPresent())
                .map(data ->
                        AutomaticRecovery.list(data, now).stream()
                                .flatMap(each -> each.findStart().stream())
                                .limit(1)
                                .toList())
                .orElseGet(() -> remove(confirmation));
    }

    private static List<Action> remove(StoredResource stored) {
        return List.of(
                new Action.RemoveResource(stored.kind(), stored.name(), stored.meta().version()));
    }

    @Override
    public @Nullable Instant due() {
        return proposing ? null : due;
    }
}
