package belt.control.scheduler;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.control.slot.Replacements;
import belt.control.slot.TaskMoves;
import belt.control.volume.BindVolumes;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.store.Change;
import belt.store.SoftChange;
import belt.store.SpecNetworks;
import belt.store.Store;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Assigns waiting tasks to nodes. One decision is one action for hundreds of tasks; its resources are charged to the
/// node at once and confirmed when the proposal has finished, so that decisions do not wait for each other.
///
/// Work is bounded by the changes: a changed node is checked for the waiting specs, the new tasks of a spec are spread
/// over the nodes once, and a spec without a suitable node is skipped until a node has more free capacity.
public final class Scheduler implements ControlLoop {
    private static final Duration BETWEEN_REASONS = Duration.ofSeconds(1);

    /// Up to this many tasks of a service are placed individually, without a scan of all nodes.
    private static final int FEW = 64;

    private static final Duration BEFORE_RETRY = Duration.ofMillis(100);

    /// Of one spec. All other changes wait behind them in the log.
    private static final int MAX_UNDER_WAY = 3_000;

    /// For one round, since each forecast scans the nodes.
    private static final int MAX_FORECASTS = 500;

    private final Outbox outbox;
    private final InstantSource clock;
    private final LongAdder placements;
    private final TaskMoves moves;
    private final Replacements replacements;
    private @Nullable State state;

    /// The loop's state, which is dropped when the loop is reopened.
    private record State(
            NodeTable table,
            Eligibility.Sets sets,
            Needs needs,
            NodeUsage nodeUsage,
            UnassignedTasks unassignedTasks,
            Assignments assignments,
            Deque<Retry> retries,
            ReasonLog reasonLog,
            Store store) {}

    private record Retry(Instant at, TaskId task) {}

    /// @param placements counts the tasks that get a node
    public Scheduler(
            Outbox outbox,
            InstantSource clock,
            TaskMoves moves,
            Replacements replacements,
            LongAdder placements) {
        this.replacements = replacements;
        this.moves = moves;
        this.placements = placements;
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "scheduler";
    }

    @Override
    public Watch open(Store store) {
        replacements.onQuestion(outbox::wake);
        var table = new NodeTable();
        var sets = new Eligibility.Sets(table);
        var needs =
                new Needs(
                        sets,
                        key -> store.read(view -> view.spec(key.service(), key.specVersion())),
                        spec -> store.read(view -> SpecNetworks.usesEncrypted(view, spec)));
        var nodeUsage = new NodeUsage(table, needs);
        var unassignedTasks = new UnassignedTasks(needs);
        var fresh =
                new State(
                        table,
                        sets,
                        needs,
                        nodeUsage,
                        unassignedTasks,
                        new Assignments(outbox, this::settled, placements),
                        new ArrayDeque<>(),
                        new ReasonLog(),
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
        State state = requireState();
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

    private static void nodeChanged(State state, @Nullable Node before, @Nullable Node after) {
        if (after != null) {
            int index = state.table.put(after);
            state.sets.changed(index);
            state.nodeUsage.improved(index);
        } else if (before != null) {
            int index = state.table.remove(before.id());
            if (index >= 0) {
                state.sets.removed(index);
                state.needs.nodeRemoved(index);
                wakeTiedTasks(state);
            }
        }
    }

    private static void wakeTiedTasks(State state) {
        state.unassignedTasks.groups().forEach(group -> group.ready |= group.need.tied != null);
    }

    private void taskChanged(
            State state, @Nullable Task before, @Nullable Task after, Instant now) {
        boolean soft = after == null ? before != null && before.number() == 0 : after.number() == 0;
        if (!soft) {
            if (before != null && before.number() == 0) {
                state.unassignedTasks.remove(
                        before); // unless it is pending, another leader placed it
            }
            state.nodeUsage.follow(before, after, now);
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
            state.unassignedTasks.remove(before);
        }
        boolean wanted = after != null && !task.desired().after(TaskState.COMPLETE);
        if (state.nodeUsage.underWay(task.id()) != null) {
            return; // its outcome is pending
        }
        if (wanted) {
            state.unassignedTasks.put(task);
        } else {
            state.unassignedTasks.remove(task);
        }
    }

    /// Placements that the store skipped are retried a little later: their node or their spec was removed, and other
    /// loops are about to react to that, too.
    private void settled(List<TaskId> tasks) {
        State state = requireState();
        Instant at = clock.instant().plus(BEFORE_RETRY);
        for (TaskId task : tasks) {
            state.nodeUsage
                    .settle(task)
                    .ifPresent(failed -> {
                        state.needs.release(failed.need());
                        state.retries.add(new Retry(at, task));
                    });
        }
    }

    private static void retry(State state, Instant now) {
        while (!state.retries.isEmpty() && !state.retries.getFirst().at().isAfter(now)) {
            TaskId id = state.retries.removeFirst().task();
            if (state.nodeUsage.underWay(id) == null) {
                state.store
                        .read(view -> view.task(id))
                        .filter(task -> task.number() == 0)
                        .filter(task -> !task.desired().after(TaskState.COMPLETE))
                        .ifPresent(task -> {
                            state.unassignedTasks.put(task);
                            if (task.nodeId() != null) {
                                state.unassignedTasks.tryNode(task.nodeId());
                            }
                        });
            }
        }
    }

    @Override
    public void decide() {
        State state = requireState();
        Instant now = clock.instant();
        BitSet improved = state.nodeUsage.takeImproved();
        List<SoftChange> reasons = new ArrayList<>();
        var places = new GroupPlaces(state.table, state.nodeUsage);
        state.needs.expireFailures(now);
        retry(state, now);
        wake(state, improved, now);
        List.copyOf(state.unassignedTasks.groups())
                .forEach(group -> deferReplacements(state, group, now));
        for (NodeId node : state.unassignedTasks.takeReadyNodes()) {
            placeOn(state, node, now, reasons);
        }
        for (Group group : List.copyOf(state.unassignedTasks.groups())) {
            String full = group.ready ? fullNetwork(state, group.need) : null;
            if (full != null) {
                // checked again a little later: any task, service or container may release an
                // address
                group.explainAt = now.plus(BETWEEN_REASONS);
                group.unassigned.values().forEach(task -> reason(task, full, now, reasons));
                state.reasonLog.add(group.need, full, full, now);
            } else if (group.need.tied != null) {
                placeTied(state, places, group, group.need.tied, now, reasons);
                continue;
            } else if (group.ready && group.need.underWay <= MAX_UNDER_WAY / 2) {
                group.ready = false;
                placeIntended(state, group);
                place(state, group, now);
            }
            if (full == null && group.ready) {
                group.explainAt = null; // the rest waits for the log, not for a node
            } else if (!group.unassigned.isEmpty() && group.explainAt != null) {
                explain(state, group, now, reasons);
            }
        }
        state.assignments.flush();
        forecast(state, places, now);
        if (!reasons.isEmpty()) {
            state.store.soft(reasons);
        }
    }

    /// Why tasks of a spec cannot get their addresses now; null if they can. Without this check they would be proposed,
    /// and skipped by the store, again and again.
    private static @Nullable String fullNetwork(State state, Need need) {
        return need.networked
                ? state.store
                        .read(view ->
                                view.spec(need.key.service(), need.key.specVersion())
                                        .flatMap(spec ->
                                                SpecNetworks.all(view, spec).stream()
                                                        .filter(each ->
                                                                !view.hasFreeAddress(each.id()))
                                                        .findFirst()))
                        .map(network -> "network " + network.spec().name() + " has no free address")
                        .orElse(null)
                : null;
    }

    /// Marks the tasks to be tried on nodes that have more free capacity, or changed.
    private static void wake(State state, BitSet improved, Instant now) {
        if (improved.isEmpty()) {
            return;
        }
        for (int node = improved.nextSetBit(0); node >= 0; node = improved.nextSetBit(node + 1)) {
            if (state.table.has(node)) {
                state.unassignedTasks.tryNode(state.table.node(node).id());
            }
        }
        for (Group group : state.unassignedTasks.groups()) {
            if (group.explainAt == null) {
                group.explainAt = group.nextReason.isAfter(now) ? group.nextReason : now;
            }
            for (int node = improved.nextSetBit(0);
                    node >= 0 && !group.ready;
                    node = improved.nextSetBit(node + 1)) {
                group.ready = state.table.has(node) && group.need.fits(state.table, node);
            }
        }
    }

    private void forecast(State state, GroupPlaces places, Instant now) {
        var bySpec = new LinkedHashMap<Need.Key, List<Replacements.Question>>();
        for (Replacements.Question question : replacements.questions(MAX_FORECASTS)) {
            Service service = question.replacement().service();
            bySpec.computeIfAbsent(
                            new Need.Key(service.id(), service.specVersion()),
                            _ -> new ArrayList<>())
                    .add(question);
        }
        bySpec.forEach((key, questions) -> {
            Need need = state.needs.acquire(key);
            if (need == null) {
                questions.forEach(each -> each.answer(null));
                return;
            }
            state.store.read(view -> {
                new ReplacementForecast(view, state.table, places, state.needs, need, now)
                        .answer(questions, replacements.of(key.service()).values());
                return true;
            });
            state.needs.release(need);
        });
    }

    /// A replacement waits for the node that has its image while the old task still holds ports or resources there.
    private void deferReplacements(State state, Group group, Instant now) {
        Need need = group.need;
        Map<Long, Replacements.Replacement> planned = replacements.of(need.key.service());
        if (planned.isEmpty() || !group.ready) {
            return;
        }
        for (Task task : List.copyOf(group.unassigned.values())) {
            Replacements.Replacement replacement = planned.get(task.slot());
            if (replacement == null) {
                continue;
            }
            int node = state.table.indexOf(replacement.node());
            if (node >= 0
                    && need.eligibility.has(node)
                    && !need.hasRoom(state.table, node)
                    && node == state.table.indexOf(replacement.old().nodeId())
                    && !replacement.hasEnded()) {
                state.unassignedTasks.remove(task);
                state.retries.add(new Retry(now.plus(BEFORE_RETRY), task.id()));
            }
        }
    }

    /// The node that has prepared a task's image, or to which it is being moved; -1 if there is none or it cannot take the task any more.
    private int intendedNode(State state, Task task, Need need) {
        Replacements.Replacement replacement = replacements.of(task.serviceId()).get(task.slot());
        int node =
                state.table.indexOf(
                        replacement != null
                                ? replacement.node()
                                : moves.targets(task.serviceId(), task.specVersion())
                                        .get(task.slot()));
        return node >= 0
                        && need.fits(state.table, node)
                        && need.failures.penalty(node, clock.instant()) == 0
                ? node
                : -1;
    }

    private void placeIntended(State state, Group group) {
        Need need = group.need;
        if (replacements.of(need.key.service()).isEmpty()
                && moves.targets(need.key.service(), need.key.specVersion()).isEmpty()) {
            return;
        }
        for (Task task : List.copyOf(group.unassigned.values())) {
            int node = intendedNode(state, task, need);
            if (node >= 0) {
                assign(state, task, need, node);
            }
        }
    }

    private static void place(State state, Group group, Instant now) {
        if (small(group) && placeFew(state, group, now)) {
            return;
        }
        var spread = new Spread(state.table, group.need, now);
        int room = Math.max(0, MAX_UNDER_WAY - group.need.underWay);
        for (Task task : group.unassigned.values().stream().limit(room).toList()) {
            int node = spread.next();
            if (node < 0) {
                // a new task that cannot be placed gets its reason at once
                group.explainAt = now;
                return;
            }
            assign(state, task, group.need, node);
            spread.placed();
        }
        group.ready = !group.unassigned.isEmpty();
    }

    /// Each task has its own volumes and predecessor, so each is placed and explained by itself.
    private void placeTied(
            State state,
            GroupPlaces places,
            Group group,
            ServiceSpec spec,
            Instant now,
            List<SoftChange> reasons) {
        if (!group.ready && (group.explainAt == null || group.explainAt.isAfter(now))) {
            return;
        }
        Need need = group.need;
        group.explainAt = null;
        if (need.underWay > MAX_UNDER_WAY / 2) {
            group.ready = true;
            return;
        }
        group.ready = false;
        group.nextReason = now.plus(BETWEEN_REASONS);
        var placement =
                state.store.read(
                        view -> new TiedPlacement(view, state.table, places, need, spec, now));
        var unrestricted = new ArrayList<Task>();
        for (Task task : List.copyOf(group.unassigned.values())) {
            if (need.underWay >= MAX_UNDER_WAY) {
                group.ready = true;
                return;
            }
            int intended = intendedNode(state, task, need);
            switch (state.store.read(view -> placement.decide(view, task, intended))) {
                case VolumePlacement.Decision.Place(int node, var claims, var displaced)
                        when claims.isEmpty() && displaced.isEmpty() ->
                        assign(state, task, need, node);
                case VolumePlacement.Decision.Place(int node, var claims, var displaced) -> {
                    state.unassignedTasks.take(task);
                    state.nodeUsage.place(task, need, node);
                    Node target = state.table.node(node);
                    var actions =
                            state.store.read(view ->
                                    claims.stream()
                                            .map(volume -> BindVolumes.claim(view, volume, target))
                                            .toList());
                    state.assignments.addWith(actions, displaced, task, target);
                }
                case VolumePlacement.Decision.Wait(var why) ->
                        reason(task, noSuitableNode(why), now, reasons);
                case VolumePlacement.Decision.Anywhere _ when intended >= 0 ->
                        assign(state, task, need, intended);
                case VolumePlacement.Decision.Anywhere _ -> unrestricted.add(task);
            }
        }
        if (unrestricted.size() == group.unassigned.size()
                && !new ServiceVolumes(spec).isClaimable()
                && small(group)) {
            placeFew(state, group, now);
            unrestricted.removeIf(task -> !group.unassigned.containsKey(task.id()));
        }
        if (!unrestricted.isEmpty()) {
            spread(state, group, unrestricted, now, reasons);
        }
    }

    private static void spread(
            State state, Group group, List<Task> tasks, Instant now, List<SoftChange> reasons) {
        var spread = new Spread(state.table, group.need, now);
        for (int i = 0; i < tasks.size(); i++) {
            if (group.need.underWay >= MAX_UNDER_WAY) {
                group.ready = true;
                return;
            }
            int node = spread.next();
            if (node < 0) {
                var rejections = Rejections.ofAll(state.table, group.need);
                String text = noSuitableNode(rejections.text());
                tasks.subList(i, tasks.size()).forEach(task -> reason(task, text, now, reasons));
                state.reasonLog.add(group.need, rejections.filters(), text, now);
                return;
            }
            assign(state, tasks.get(i), group.need, node);
            spread.placed();
        }
    }

    private static String noSuitableNode(String why) {
        return why.isEmpty() ? "no suitable node" : "no suitable node (" + why + ")";
    }

    private static boolean small(Group group) {
        Need need = group.need;
        return need.counts.total() + group.unassigned.size() <= FEW && need.spreadOver.isEmpty();
    }

    /// Places tasks of a small service on the least loaded nodes without a task of it, without scanning all nodes.
    ///
    /// @return whether all tasks were placed
    private static boolean placeFew(State state, Group group, Instant now) {
        Need need = group.need;
        for (Task task : List.copyOf(group.unassigned.values())) {
            int node =
                    state.table
                            .byLoad()
                            .first(
                                    each ->
                                            need.counts.of(each) == 0
                                                    && need.failures.penalty(each, now) == 0
                                                    && need.fits(state.table, each),
                                    4 * FEW);
            if (node < 0) {
                return false;
            }
            assign(state, task, need, node);
        }
        return true;
    }

    private static void assign(State state, Task task, Need need, int node) {
        state.unassignedTasks.take(task);
        state.nodeUsage.place(task, need, node);
        state.assignments.add(task, state.table.node(node));
    }

    private static void placeOn(State state, NodeId id, Instant now, List<SoftChange> reasons) {
        int node = state.table.indexOf(id);
        if (node < 0) {
            return;
        }
        for (Task task : state.unassignedTasks.on(id)) {
            Need need = state.needs.find(task);
            if (need == null) {
                continue;
            }
            String full = fullNetwork(state, need);
            if (full != null) {
                reason(task, full, now, reasons);
                state.reasonLog.add(need, full, full, now);
                state.retries.add(new Retry(now.plus(BEFORE_RETRY), task.id()));
            } else if (need.fits(state.table, node)) {
                assign(state, task, need, node);
            } else {
                var rejections = Rejections.ofOne(state.table, node, need);
                reason(task, rejections.text(), now, reasons);
                state.reasonLog.add(need, rejections.filters(), rejections.text(), now);
            }
        }
    }

    private static void explain(State state, Group group, Instant now, List<SoftChange> reasons) {
        if (group.explainAt == null || group.explainAt.isAfter(now)) {
            return;
        }
        group.explainAt = null;
        group.nextReason = now.plus(BETWEEN_REASONS);
        var rejections = Rejections.ofAll(state.table, group.need);
        String text = noSuitableNode(rejections.text());
        group.unassigned.values().forEach(task -> reason(task, text, now, reasons));
        state.reasonLog.add(group.need, rejections.filters(), text, now);
    }

    private static void reason(Task task, String text, Instant now, List<SoftChange> reasons) {
        if (!task.status().error().equals(text)) {
            TaskStatus status = TaskStatus.of(TaskState.PENDING, now).withError(text);
            reasons.add(new SoftChange.TaskProgress(task.id(), status));
        }
    }

    @Override
    public @Nullable Instant due() {
        if (state == null) {
            return null;
        }
        Instant first = state.retries.isEmpty() ? null : state.retries.getFirst().at();
        for (Group group : state.unassignedTasks.groups()) {
            Instant at = group.explainAt;
            if (at != null && (first == null || at.isBefore(first))) {
                first = at;
            }
        }
        return first;
    }

    private State requireState() {
        if (state == null) {
            throw new IllegalStateException("not open");
        }
        return state;
    }
}
