package belt.control.constraint;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.model.Availability;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.placement.Capacity;
import belt.model.placement.Constraints;
import belt.model.placement.Demand;
import belt.model.placement.HostFacts;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Rejects tasks whose node no longer meets their service's constraints or has fewer resources (swarm-semantics §1.9).
/// It changes the observed state, not the desired one: the orchestrator replaces a rejected task like any other.
public final class ConstraintEnforcer implements ControlLoop {
    /// A changed node is checked again after this time: a placement on it may have been pending.
    private static final Duration RECHECK_DELAY = Duration.ofSeconds(5);

    private static final String MESSAGE = "task rejected by constraint enforcer";
    private static final String ERROR = "assigned node no longer meets constraints";

    private final Outbox outbox;
    private final InstantSource clock;
    private @Nullable Store store;
    private Set<NodeId> changed = new LinkedHashSet<>();
    private Set<ServiceId> constrained = new LinkedHashSet<>();
    private Set<Long> underWay = new HashSet<>();
    private Deque<Again> again = new ArrayDeque<>();

    private record Again(Instant at, NodeId node) {}

    public ConstraintEnforcer(Outbox outbox, InstantSource clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "constraint-enforcer";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        changed = new LinkedHashSet<>();
        constrained = new LinkedHashSet<>();
        underWay = new HashSet<>();
        again = new ArrayDeque<>();
        return opened.watch(
                view -> view.nodes().forEach(node -> changed.add(node.id())),
                Change.OfNode.class,
                Change.OfService.class);
    }

    @Override
    public void observe(List<Change> changes) {
        for (Change change : changes) {
            if (change instanceof Change.OfNode(var before, var after)
                    && after != null
                    && (before == null || differs(before, after))) {
                changed.add(after.id());
                again.add(new Again(clock.instant().plus(RECHECK_DELAY), after.id()));
            }
            if (change instanceof Change.OfService(var before, var after)
                    && before != null
                    && after != null
                    && !constraints(before.spec()).equals(constraints(after.spec()))) {
                constrained.add(after.id());
            }
        }
    }

    private static List<String> constraints(ServiceSpec spec) {
        return spec.task().placement().constraints();
    }

    /// The nodes of the tasks that an update leaves alone although they break the service's constraints. That happens when a service
    /// returns to the constraints with which a task was placed, and the node has changed in between.
    private static List<NodeId> misplaced(View view, ServiceId id) {
        List<String> present =
                view.service(id).map(service -> constraints(service.spec())).orElse(List.of());
        return view.tasksOf(id).stream()
                .filter(task -> task.number() != 0 && !task.state().terminal())
                .filter(task ->
                        view.spec(id, task.specVersion())
                                .filter(made -> constraints(made).equals(present))
                                .isPresent())
                .flatMap(task -> Stream.ofNullable(task.nodeId()))
                .distinct()
                .flatMap(node -> view.node(node).stream())
                .filter(node -> !Constraints.allMatch(Constraints.parseStored(present), node))
                .map(Node::id)
                .toList();
    }

    private static boolean differs(Node before, Node after) {
        return before.role() != after.role()
                || !before.spec().equals(after.spec())
                || !before.description().equals(after.description())
                || !before.status().address().equals(after.status().address());
    }

    @Override
    public void decide() {
        Instant now = clock.instant();
        while (!again.isEmpty() && !again.getFirst().at().isAfter(now)) {
            changed.add(again.removeFirst().node());
        }
        if (store == null) {
            return;
        }
        for (ServiceId service : constrained) {
            changed.addAll(store.read(view -> misplaced(view, service)));
        }
        constrained.clear();
        List<NodeId> nodes = List.copyOf(changed);
        changed.clear();
        for (NodeId node : nodes) {
            List<Action.TaskReport> rejected = store.read(view -> unfit(view, node));
            if (!rejected.isEmpty()) {
                propose(rejected);
            }
        }
    }

    private void propose(List<Action.TaskReport> rejected) {
        Set<Long> mine = underWay;
        outbox.propose(
                List.of(new Action.ReportTasks(rejected)),
                _ -> rejected.forEach(report -> mine.remove(report.number())));
    }

    private List<Action.TaskReport> unfit(View view, NodeId id) {
        Node node = view.node(id).orElse(null);
        if (node == null
                || node.spec().availability() != Availability.ACTIVE
                || node.description().hostname().isEmpty()) {
            return List.of();
        }
        var capacity = new Capacity(HostFacts.of(node.description()));
        var rejected = new ArrayList<Action.TaskReport>();
        for (Task task : candidates(view, id).toList()) {
            ServiceSpec made = view.spec(task.serviceId(), task.specVersion()).orElse(null);
            if (made == null) {
                continue;
            }
            Demand demand = Demand.of(task.serviceId().value(), made);
            // Generic resources are not enforced: a node reports none until its engine answers.
            if (meets(view, task, made, node)
                    && capacity.hasCpus(demand)
                    && capacity.hasMemory(demand)) {
                capacity.reserve(demand, 1);
            } else if (underWay.add(task.number())) {
                rejected.add(rejection(task));
            }
        }
        return rejected;
    }

    private static Stream<Task> candidates(View view, NodeId id) {
        return view.tasksOn(id).stream()
                .filter(task -> task.number() != 0 && !task.state().terminal())
                .filter(task -> !task.desired().after(TaskState.COMPLETE))
                .sorted(Comparator.comparingLong(Task::number));
    }

    private static boolean meets(View view, Task task, ServiceSpec made, Node node) {
        ServiceSpec present =
                view.service(task.serviceId()).map(service -> service.spec()).orElse(made);
        return Constraints.allMatch(
                Constraints.parseStored(present.task().placement().constraints()), node);
    }

    private Action.TaskReport rejection(Task task) {
        return new Action.TaskReport(
                task.number(),
                TaskState.REJECTED,
                clock.instant(),
                MESSAGE,
                ERROR,
                null,
                List.of());
    }

    @Override
    public @Nullable Instant due() {
        return again.isEmpty() ? null : again.getFirst().at();
    }
}
