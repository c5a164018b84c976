package belt.control.constraint;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.control.volume.VolumeLocations;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops the tasks of a volume that is being moved, and lets them return to it where it is if the mover falls silent.
public final class VolumeMoves implements ControlLoop {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeMoves.class);

    /// How long a move holds after its claim was last written, or this manager began to lead.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private record Move(VolumeClaim claim, Instant until, boolean stopped) {}

    private final Outbox outbox;
    private final InstantSource clock;
    private final Map<String, Move> moves = new HashMap<>();
    private @Nullable Store store;

    public VolumeMoves(Outbox outbox, InstantSource clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "volume-moves";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        moves.clear();
        return opened.watch(view -> view.claims().forEach(this::follow), Change.OfClaim.class);
    }

    @Override
    public void observe(List<Change> changes) {
        for (Change change : changes) {
            if (change instanceof Change.OfClaim(var before, var after)) {
                if (before != null) {
                    moves.remove(before.volume());
                }
                if (after != null) {
                    follow(after);
                }
            }
        }
    }

    private void follow(VolumeClaim claim) {
        if (claim.moving()) {
            moves.put(claim.volume(), new Move(claim, clock.instant().plus(TIMEOUT), false));
        }
    }

    @Override
    public void decide() {
        for (Move move : List.copyOf(moves.values())) {
            VolumeClaim claim = move.claim();
            if (!move.until().isAfter(clock.instant())) {
                LOG.warn(
                        "volume {} stays on {}: its move was not finished",
                        claim.volume(),
                        claim.hostname());
                moves.remove(claim.volume());
                outbox.propose(
                        List.of(
                                new Action.PutClaim(
                                        claim.withMoving(false), claim.meta().version())),
                        _ -> {});
            } else if (!move.stopped()) {
                // once is enough: the store places no further task
                moves.put(claim.volume(), new Move(claim, move.until(), true));
                List<Long> users = Objects.requireNonNull(store).read(view -> users(view, claim));
                if (!users.isEmpty()) {
                    outbox.propose(
                            List.of(new Action.DesireTasks(users, TaskState.SHUTDOWN)), _ -> {});
                }
            }
        }
    }

    private static List<Long> users(View view, VolumeClaim claim) {
        return view.tasksOn(claim.node()).stream()
                .filter(task -> task.number() != 0 && VolumeLocations.isLive(task))
                .filter(task ->
                        VolumeLocations.volumesOf(view, task).stream()
                                        .anyMatch(each -> each.name().equals(claim.volume()))
                                || view.service(task.serviceId())
                                        .filter(service ->
                                                service.spec()
                                                        .claims(task.slot())
                                                        .contains(claim.volume()))
                                        .isPresent())
                .map(Task::number)
                .toList();
    }

    @Override
    public @Nullable Instant due() {
        return moves.values().stream().map(Move::until).min(Comparator.naturalOrder()).orElse(null);
    }
}
