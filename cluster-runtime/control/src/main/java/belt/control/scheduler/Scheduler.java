package belt.control.scheduler;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.control.slot.Replacements;
import belt.control.slot.TaskMoves;
import belt.model.Node;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.placement.Candidate;
import belt.store.Change;
import belt.store.SpecNetworks;
import belt.store.Store;
import belt.store.Watch;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.NOPLogger;

/// Assigns waiting tasks to nodes. One decision is one action for hundreds of tasks; its resources are charged to the
/// node at once and confirmed when the proposal has finished, so that decisions do not wait for each other.
///
/// Work is bounded by the changes: a changed node is checked for the waiting specs, the new tasks of a spec are spread
/// over the nodes once, and a spec without a suitable node is skipped until a node has more free capacity.
public final class Scheduler implements ControlLoop {
    private final Outbox outbox;
    private final InstantSource clock;
    private final LongAdder placements;
    private final TaskMoves moves;
    private final Replacements replacements;
    private final Function<Node, Candidate> candidates;
    private final Supplier<ReasonLog> reasonLogs;
    private @Nullable SchedulerState state;

    /// @param placements counts the tasks that get a node
    public Scheduler(
            Outbox outbox,
            InstantSource clock,
            TaskMoves moves,
            Replacements replacements,
            LongAdder placements,
            Function<Node, Candidate> candidates) {
        this(outbox, clock, moves, replacements, placements, candidates, ReasonLog::new);
    }

    /// For a {@link TrialScheduler}.
    Scheduler(Outbox outbox, InstantSource clock, Function<Node, Candidate> candidates) {
        this(
                outbox,
                clock,
                new TaskMoves(),
                new Replacements(),
                new LongAdder(),
                candidates,
                () -> new ReasonLog(NOPLogger.NOP_LOGGER));
    }

    private Scheduler(
            Outbox outbox,
            InstantSource clock,
            TaskMoves moves,
            Replacements replacements,
            LongAdder placements,
            Function<Node, Candidate> candidates,
            Supplier<ReasonLog> reasonLogs) {
        this.replacements = replacements;
        this.moves = moves;
        this.placements = placements;
        this.outbox = outbox;
        this.clock = clock;
        this.candidates = candidates;
        this.reasonLogs = reasonLogs;
    }

    @Override
    public String name() {
        return "scheduler";
    }

    @Override
    public Watch open(Store store) {
        replacements.onQuestion(outbox::wake);
        var table = new NodeTable(candidates);
        var sets = new Eligibility.Sets(table);
        var needs =
                new Needs(
                        sets,
                        key -> store.read(view -> view.spec(key.service(), key.specVersion())),
                        spec -> store.read(view -> SpecNetworks.usesEncrypted(view, spec)));
        var nodeUsage = new NodeUsage(table, needs);
        var unassignedTasks = new UnassignedTasks(needs);
        var fresh =
                new SchedulerState(
                        table,
                        sets,
                        needs,
                        nodeUsage,
                        unassignedTasks,
                        new Assignments(outbox, this::settled, placements),
                        new ArrayDeque<>(),
                        reasonLogs.get(),
                        store);
        state = fresh;
        var tasks = new ArrayList<Task>();
        Watch watch =
                store.watch(
                        view -> {
                            view.nodes().forEach(node -> nodeChanged(fresh, null, node));
                            tasks.addAll(view.tasks());
                        },
                        Change.OfNode.class,
                        Change.OfTask.class,
                        Change.OfService.class,
                        Change.OfClaim.class,
                        Change.OfResource.class);
        Instant now = clock.instant();
        tasks.forEach(task -> taskChanged(fresh, null, task, now));
        nodeUsage.recallFailures(tasks, now);
        return watch;
    }

    @Override
    public void observe(List<Change> changes) {
        SchedulerState state = requireState();
        Instant now = clock.instant();
        for (Change change : changes) {
            switch (change) {
                case Change.OfTask(var before, var after) -> taskChanged(state, before, after, now);
                case Change.OfNode(var before, var after) -> nodeChanged(state, before, after);
                case Change.OfClaim _, Change.OfResource _, Change.OfService _ ->
                        wakeTiedTasks(state);
                case Change.OfCluster _,
                        Change.OfFile _,
                        Change.OfNetwork _,
                        Change.OfAttached _,
                        Change.OfEverything _ -> {}
            }
        }
    }

    private static void nodeChanged(
            SchedulerState state, @Nullable Node before, @Nullable Node after) {
        // Impaired nodes become eligible when the last one that works is lost.
        if (before != null && before.usable()) {
            state.table().impaired().stream().forEach(state.nodeUsage()::improved);
        }
        if (after != null) {
            int index = state.table().put(after);
            state.sets().changed(index);
            state.nodeUsage().improved(index);
        } else if (before != null) {
            int index = state.table().remove(before.id());
            if (index >= 0) {
                state.sets().removed(index);
                state.needs().nodeRemoved(index);
                wakeTiedTasks(state);
            }
        }
    }

    private static void wakeTiedTasks(SchedulerState state) {
        state.unassignedTasks().groups().forEach(group -> group.ready |= group.need.tied != null);
    }

    private void taskChanged(
            SchedulerState state, @Nullable Task before, @Nullable Task after, Instant now) {
        boolean soft = after == null ? before != null && before.number() == 0 : after.number() == 0;
        if (!soft) {
            if (before != null && before.number() == 0) {
                state.unassignedTasks()
                        .remove(before); // unless it is pending, another leader placed it
            }
            state.nodeUsage().follow(before, after, now);
            Task known = after != null ? after : before;
            if (known != null && (after == null || after.state().terminal())) {
                replacements.ended(known);
            }
            return;
        }
        Task task = after != null ? after : before;
        if (task == null) {
            return;
        }
        if (before != null && before.specVersion() != task.specVersion()) {
            state.unassignedTasks().remove(before);
        }
        boolean wanted = after != null && !task.desired().after(TaskState.COMPLETE);
        if (state.nodeUsage().underWay(task.id()) != null) {
            return; // its outcome is pending
        }
        if (wanted) {
            state.unassignedTasks().put(task);
        } else {
            state.unassignedTasks().remove(task);
        }
    }

    /// Placements that the store skipped are retried a little later: their node or their spec was removed, and other
    /// loops are about to react to that, too.
    private void settled(List<TaskId> tasks) {
        SchedulerState state = requireState();
        Instant now = clock.instant();
        for (TaskId task : tasks) {
            state.nodeUsage()
                    .settle(task)
                    .ifPresent(failed -> {
                        state.needs().release(failed.need());
                        state.retryLater(task, now);
                    });
        }
    }

    @Override
    public void decide() {
        new SchedulerRound(requireState(), moves, replacements, clock.instant()).run();
    }

    @Override
    public @Nullable Instant due() {
        if (state == null) {
            return null;
        }
        Instant first = state.retries().isEmpty() ? null : state.retries().getFirst().at();
        for (Group group : state.unassignedTasks().groups()) {
            Instant at = group.explainAt;
            if (at != null && (first == null || at.isBefore(first))) {
                first = at;
            }
        }
        return first;
    }

    SchedulerState requireState() {
        if (state == null) {
            throw new IllegalStateException("not open");
        }
        return state;
    }
}
