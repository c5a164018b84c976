package belt.control.dispatcher;

import belt.api.TaskMessage;
import belt.control.volume.BindVolumes;
import belt.model.Cluster;
import belt.model.ContainerReuse;
import belt.model.LogDriver;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.setting.RunState;
import belt.store.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The leader's state of one node's session: what it was sent, and what is to be sent next. Used only by the
/// dispatcher's thread.
final class Session {
    private record SpecKey(ServiceId service, long version) {}

    final NodeLink link;
    private final Map<TaskId, TaskState> sent = new HashMap<>();
    private final Map<SpecKey, ServiceSpec> sentSpecs = new HashMap<>();
    private Map<TaskId, TaskMessage.AssignedTask> tasks = new LinkedHashMap<>();
    private final List<TaskMessage.SpecDelivery> specs = new ArrayList<>();
    private final List<TaskId> removed = new ArrayList<>();
    private boolean full;

    /// Whether it is in the {@link NewsQueue}.
    boolean queued;

    /// The node's number, if it supports the cluster's networks.
    long nodeNumber;

    /// Whether the node's present beltd supports encrypted networks. Others receive none: they would not encrypt.
    boolean encrypts;

    final PendingNetworkUpdate pendingUpdate = new PendingNetworkUpdate();

    /// The last revision of the networks that the node was sent, and that it has confirmed.
    long sentRevision;

    long appliedRevision;

    Session(NodeLink link) {
        this.link = link;
    }

    /// Once the node has confirmed this revision, it has every change of the networks so far.
    long currentRevision() {
        return pendingUpdate.isEmpty() ? sentRevision : sentRevision + 1;
    }

    /// Whether the session uses exactly this stream: a node that has reconnected has another one.
    @SuppressWarnings("ReferenceEquality")
    boolean owns(NodeLink other) {
        return link == other;
    }

    /// Starts over with the complete assignments of the node.
    void resync(View view) {
        full = true; // sends everything, also what was sent before
        sent.clear();
        sentSpecs.clear();
        tasks.clear();
        specs.clear();
        removed.clear();
        for (Task task : view.tasksOn(link.nodeId())) {
            assign(task, view);
        }
    }

    /// Adds a task that is new to the node or whose desired state has risen.
    void assign(Task task, View view) {
        TaskState known = sent.get(task.id());
        if (task.number() == 0 || (known != null && !task.desired().after(known))) {
            return;
        }
        ServiceSpec stored = view.spec(task.serviceId(), task.specVersion()).orElse(null);
        if (stored == null) {
            return; // its removal is pending
        }
        ServiceSpec spec =
                withClusterDefaults(
                        BindVolumes.withoutUsedSeeds(
                                view,
                                view.service(task.serviceId())
                                        .map(service -> stored.withLoginOf(service.spec()))
                                        .orElse(stored)),
                        view.cluster());
        // credentials and the cluster's defaults change without a new version
        if (!spec.equals(sentSpecs.put(new SpecKey(task.serviceId(), task.specVersion()), spec))) {
            specs.add(new TaskMessage.SpecDelivery(task.serviceId(), task.specVersion(), spec));
        }
        sent.put(task.id(), task.desired());
        tasks.put(
                task.id(),
                new TaskMessage.AssignedTask(
                        task.id(),
                        task.serviceId(),
                        task.specVersion(),
                        task.slot(),
                        task.desired(),
                        task.attachments(),
                        inheritedContainer(task, stored, view),
                        stopTimeout(task, stored, view)));
    }

    private String inheritedContainer(Task task, ServiceSpec spec, View view) {
        if (!ContainerReuse.appliesTo(spec)
                || task.desired().terminal()
                || !task.state().before(TaskState.RUNNING)) {
            return "";
        }
        // The node's tasks come first, because a service can have far more.
        Optional<Task> local = findHolder(task, view.tasksOn(link.nodeId()));
        return local
                // In a start-first move, the earlier task runs until this one does.
                .filter(holder ->
                                holder.state().terminal()
                                        || holder.desired().terminal()
                                        || task.desired() == TaskState.READY)
                .filter(holder -> holder.desired() != TaskState.REMOVE)
                .filter(holder ->
                        view.spec(task.serviceId(), holder.specVersion())
                                .filter(earlier -> ContainerReuse.isSameDefinition(earlier, spec))
                                .isPresent())
                .filter(_ ->
                        spec.mode().isPerNode()
                                || local.equals(findHolder(task, view.tasksOf(task.serviceId()))))
                .map(holder -> holder.status().containerId())
                .orElse("");
    }

    private static Optional<Task> findHolder(Task task, Collection<Task> candidates) {
        return ContainerReuse.findHolder(
                candidates.stream()
                        .filter(other ->
                                other.slot() == task.slot()
                                        && other.number() < task.number()
                                        && other.serviceId().equals(task.serviceId()))
                        .toList());
    }

    private static @Nullable Duration stopTimeout(Task task, ServiceSpec spec, View view) {
        return view.service(task.serviceId())
                .map(service -> service.spec().runState())
                .filter(state -> state.stopped() || state.isRestartOf(spec.runState()))
                .map(RunState::stopTimeout)
                .orElse(null);
    }

    /// New tasks get the cluster's log driver where their service names none.
    private static ServiceSpec withClusterDefaults(ServiceSpec spec, @Nullable Cluster cluster) {
        LogDriver driver = cluster == null ? null : cluster.spec().taskLogDriver();
        return driver == null || spec.task().logDriver() != null
                ? spec
                : spec.withTask(spec.task().withLogDriver(driver));
    }

    /// Withdraws a task.
    void withdraw(Task task) {
        tasks.remove(task.id());
        if (sent.remove(task.id()) != null) {
            removed.add(task.id());
        }
        if (sent.isEmpty()) {
            sentSpecs.clear(); // the node drops specs that no task of its needs
        }
    }

    boolean hasNews() {
        return full || !tasks.isEmpty() || !removed.isEmpty();
    }

    /// Returns and clears what is to be sent now; null if there is nothing.
    TaskMessage.@Nullable Assignments takeNews() {
        if (!hasNews()) {
            return null;
        }
        var news = new TaskMessage.Assignments(full, specs, List.copyOf(tasks.values()), removed);
        full = false;
        specs.clear();
        tasks = new LinkedHashMap<>();
        removed.clear();
        return news;
    }
}
