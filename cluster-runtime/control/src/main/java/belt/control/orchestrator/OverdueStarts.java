package belt.control.orchestrator;

import belt.control.slot.Decisions;
import belt.control.slot.OrchestratorState;
import belt.control.slot.ServiceSlots;
import belt.control.slot.Slot;
import belt.control.slot.Timers;
import belt.model.ContainerReuse;
import belt.model.Mount;
import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.TaskVolume;
import belt.model.placement.Candidate;
import belt.model.placement.Capacity;
import belt.model.placement.Demand;
import belt.model.placement.Filter;
import belt.model.placement.HostFacts;
import belt.model.placement.Requirements;
import belt.store.SpecNetworks;
import belt.store.Store;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces the tasks that do not start on an impaired node while another node works and has room. The replacement does not wait for the old task,
/// which that node may be unable to stop. The old one can still run for a moment when the node recovers, so tasks that write data or
/// must run only once are left where they are.
final class OverdueStarts {
    private static final Logger LOG = LoggerFactory.getLogger(OverdueStarts.class);

    /// The time in which a start may still succeed on an impaired node.
    static final Duration LIMIT = Duration.ofSeconds(20);

    private final Store store;
    private final OrchestratorState state;
    private final Decisions decisions;
    private final Timers timers;

    /// The time that the successor of a replaced task gets. It doubles, or starts that are slow on every node would move forever.
    private final Map<TaskId, Duration> successorLimits = new HashMap<>();

    OverdueStarts(Store store, OrchestratorState state, Decisions decisions, Timers timers) {
        this.store = store;
        this.state = state;
        this.decisions = decisions;
        this.timers = timers;
    }

    /// @param task a live one
    void review(ServiceSlots slots, Slot slot, Task task) {
        Node node = state.node(task.nodeId());
        if (node == null
                || node.conditions().isEmpty()
                || task.number() == 0
                || !task.state().before(TaskState.RUNNING)
                || decisions.desired(task) != TaskState.RUNNING
                || !mayMove(slots, slot, task)) {
            return;
        }
        List<Node> better = betterNodes(slots.service().spec(), node);
        if (better.isEmpty()) {
            return;
        }
        Duration limit =
                findPredecessor(slot, task)
                        .map(before -> successorLimits.get(before.id()))
                        .orElse(LIMIT);
        Instant due = task.meta().createdAt().plus(limit);
        if (decisions.now().isBefore(due)) {
            timers.add(due, slots.service().id(), slot.key());
            return;
        }
        if (!hasRoom(slots, better)) {
            timers.add(decisions.now().plus(LIMIT), slots.service().id(), slot.key());
            return;
        }
        LOG.info(
                "replacing task {} of service {}: it has not started on impaired node {}",
                task.id(),
                slots.service().spec().name(),
                node.description().hostname());
        successorLimits.keySet().removeIf(id -> store.read(view -> view.task(id)).isEmpty());
        successorLimits.put(task.id(), limit.multipliedBy(2));
        decisions.desire(slots, task, TaskState.SHUTDOWN);
        decisions.create(slots, slot.key(), TaskState.RUNNING);
    }

    private boolean mayMove(ServiceSlots slots, Slot slot, Task task) {
        ServiceSpec spec = state.specOf(slots.service(), task);
        return spec.mode() instanceof ServiceMode.Replicated
                && !spec.task().restart().isNever()
                && spec.container().mounts().stream().noneMatch(Mount::holdsLocalData)
                && new ServiceVolumes(spec)
                        .inSlot(task.slot()).stream().noneMatch(TaskVolume::isExclusive)
                && state.fresh(slots.service(), task)
                && findPredecessor(slot, task)
                        .filter(before ->
                                isTiedBy(state.specOf(slots.service(), before), before, spec, task))
                        .isEmpty();
    }

    private static Optional<Task> findPredecessor(Slot slot, Task task) {
        return Slot.newest(
                slot.tasks().stream().filter(each -> each.number() < task.number()).toList());
    }

    /// Whether a task restarts its predecessor's container, or has come back to the node from which its predecessor was taken.
    private static boolean isTiedBy(ServiceSpec former, Task before, ServiceSpec spec, Task task) {
        return Objects.equals(before.nodeId(), task.nodeId())
                && (ContainerReuse.appliesTo(spec)
                        ? ContainerReuse.isSameDefinition(former, spec)
                        : before.specVersion() == task.specVersion()
                                && (!before.state().terminal()
                                        || before.state() == TaskState.SHUTDOWN));
    }

    /// The nodes among which the scheduler would choose, if they are less impaired than the present one.
    private List<Node> betterNodes(ServiceSpec spec, Node present) {
        Requirements task =
                Requirements.of(spec)
                        .withEncrypted(store.read(view -> SpecNetworks.usesEncrypted(view, spec)));
        int impairment = Candidate.of(present).host().impairment(task);
        var better = new TreeMap<Integer, List<Node>>();
        for (Node node : state.nodes()) {
            Candidate other = Candidate.of(node);
            int degree = other.host().impairment(task);
            if (degree < impairment && Filter.suits(task, other)) {
                better.computeIfAbsent(degree, _ -> new ArrayList<>()).add(node);
            }
        }
        return better.isEmpty() ? List.of() : better.firstEntry().getValue();
    }

    /// Whether the nodes can take one more task than those of the service that already wait for a node.
    private boolean hasRoom(ServiceSlots slots, List<Node> nodes) {
        Service service = slots.service();
        Demand demand = Demand.of(service.id().value(), service.spec());
        if (!demand.needsRoom()) {
            return true;
        }
        long waiting =
                slots.slots().stream()
                        .flatMap(slot -> decisions.live(slot).stream())
                        .filter(task -> task.nodeId() == null)
                        .count();
        long room = 0;
        for (int i = 0; i < nodes.size() && room <= waiting; i++) {
            Node node = nodes.get(i);
            room += store.read(view -> room(view, node, service, demand, waiting + 1));
        }
        return room > waiting;
    }

    /// How many of the wanted tasks fit on the node.
    private static long room(View view, Node node, Service service, Demand demand, long wanted) {
        var capacity = new Capacity(HostFacts.of(node.description()));
        long replicas = 0;
        for (Task task : view.tasksOn(node.id())) {
            if (task.state().terminal()) {
                continue;
            }
            view.spec(task.serviceId(), task.specVersion())
                    .ifPresent(
                            spec -> capacity.reserve(Demand.of(task.serviceId().value(), spec), 1));
            if (task.serviceId().equals(service.id())
                    && !task.desired().after(TaskState.COMPLETE)) {
                replicas++;
            }
        }
        long fitting = 0;
        while (fitting < wanted && Filter.hasRoom(demand, capacity, replicas + fitting)) {
            capacity.reserve(demand, 1);
            fitting++;
        }
        return fitting;
    }
}
