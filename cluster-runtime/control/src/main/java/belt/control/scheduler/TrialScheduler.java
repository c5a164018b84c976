package belt.control.scheduler;

import belt.control.loop.Outbox;
import belt.model.Node;
import belt.model.NodeFit;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.VolumeClaim;
import belt.model.placement.Candidate;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroups;
import belt.store.Action;
import belt.store.Change;
import belt.store.Entry;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.Watch;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// The {@link Scheduler} on a private copy of the store, run by its caller's thread. It logs nothing, and its placements are stored at once.
public final class TrialScheduler implements AutoCloseable {
    /// How often its clock skips to the next timer. Tasks that follow others are tried again only then.
    private static final int TIMERS = 3;

    /// The node of a {@link HostGroup}.
    ///
    /// @param apart the members that their data or constraints keep from it
    public record Division(
            NodeId node, List<HostGroup.Member> together, List<HostGroup.Member> apart) {}

    private final Store store;
    private final Outbox outbox = new Outbox(this::commit);
    private final Scheduler scheduler;
    private final List<Long> displaced = new ArrayList<>();
    private final Deque<Runnable> reservations = new ArrayDeque<>();
    private final Watch watch;
    private Instant now;

    /// @param candidates describes a node to the filters
    public TrialScheduler(Store copy, Instant start, Function<Node, Candidate> candidates) {
        store = copy;
        now = start;
        scheduler = new Scheduler(outbox, () -> now, candidates);
        watch = scheduler.open(copy);
    }

    private CompletableFuture<TxResult> commit(List<Action> actions) {
        TxResult result = store.apply(new Entry(now, List.of(actions))).getFirst();
        for (Action action : actions) {
            if (action instanceof Action.DesireTasks stop && result instanceof TxResult.Committed) {
                displaced.addAll(stop.numbers());
            }
        }
        return CompletableFuture.completedFuture(result);
    }

    /// Places every waiting task that fits.
    ///
    /// @return the numbers of the tasks that it has told to stop, because they have to follow another one
    public List<Long> run() {
        release(0);
        displaced.clear();
        observe();
        for (int i = 0; i <= TIMERS; i++) {
            do {
                scheduler.decide();
            } while (observe());
            Instant due = scheduler.due();
            if (due == null) {
                break;
            }
            now = due.isAfter(now) ? due : now;
        }
        return List.copyOf(displaced);
    }

    /// @return whether anything has happened
    private boolean observe() {
        List<Runnable> done = outbox.take();
        List<Change> changes = Objects.requireNonNull(watch.poll());
        scheduler.observe(changes);
        done.forEach(Runnable::run);
        return !changes.isEmpty() || !done.isEmpty();
    }

    /// Keeps room on a node for one task of each entry until the next {@link #run}, or for none if one does not fit.
    public boolean reserve(List<Service> services, NodeId node) {
        observe();
        SchedulerState state = scheduler.requireState();
        NodeTable table = state.table();
        int index = table.indexOf(node);
        int before = reservations.size();
        for (Service service : services) {
            Need need = acquire(service);
            boolean fits = need.fitsTied(table, index);
            table.reserve(index, need, 1);
            need.counts.add(index, 1);
            reservations.push(() -> {
                table.reserve(index, need, -1);
                need.counts.add(index, -1);
                state.needs().release(need);
            });
            if (!fits) {
                release(before);
                return false;
            }
        }
        return true;
    }

    private void release(int kept) {
        while (reservations.size() > kept) {
            reservations.pop().run();
        }
    }

    /// Why a node takes no further task of a service.
    public Optional<String> findObstacle(Service service, NodeId node) {
        SchedulerState state = scheduler.requireState();
        Need need = acquire(service);
        NodeFit fit = PlacementReport.verdict(state.table(), state.table().indexOf(node), need);
        state.needs().release(need);
        return fit.obstacles().stream().findFirst().map(NodeFit.Obstacle::summary);
    }

    /// Whether a slot's task has a volume that is claimed on the node, or would be.
    public boolean isClaimedOn(ServiceSpec spec, long slot, NodeId node) {
        return store.read(view -> ClaimedPlace.of(view, spec, slot)).claims().stream()
                .anyMatch(claim -> claim.node().equals(node));
    }

    /// The node of the {@link HostGroup} that a slot's task has to join.
    public Optional<NodeId> findHome(Service service, long slot) {
        if (!HostGroups.appliesTo(service.spec())) {
            return Optional.empty();
        }
        SchedulerState state = scheduler.requireState();
        var places = new GroupPlaces(state.table(), state.nodeUsage());
        return store.read(view ->
                        slot == GroupPlaces.firstSlot(view, service.id())
                                ? places.findHome(view, service.spec(), -1)
                                : Optional.<GroupPlaces.Home>empty())
                .map(home -> state.table().node(home.node()).id());
    }

    public Optional<Division> divide(HostGroup group) {
        observe();
        SchedulerState state = scheduler.requireState();
        return store.read(
                view -> new GroupPlaces(state.table(), state.nodeUsage()).divide(view, group));
    }

    /// The node on which the volumes of a slot's task are claimed, or would be.
    public Optional<NodeId> findDataNode(ServiceSpec spec, long slot) {
        return store.read(view -> ClaimedPlace.of(view, spec, slot)).claims().stream()
                .findFirst()
                .map(VolumeClaim::node);
    }

    private Need acquire(Service service) {
        return Objects.requireNonNull(
                scheduler
                        .requireState()
                        .needs()
                        .acquire(new Need.Key(service.id(), service.specVersion())));
    }

    @Override
    public void close() {
        watch.close();
    }
}
