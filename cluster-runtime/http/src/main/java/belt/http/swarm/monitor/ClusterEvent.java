package belt.http.swarm.monitor;

import belt.http.dto.NodeJson;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeStatus;
import belt.model.Scaling;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.UpdateStatus;
import belt.model.group.GroupLabels;
import belt.model.state.GroupDecision;
import belt.spec.json.Words;
import belt.store.Change;
import belt.store.View;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A change of the cluster in the form of Docker's event stream (swarm-semantics §9.10).
///
/// @param attributes `name`, and changes as `x.old` and `x.new`
record ClusterEvent(String type, String action, String id, Map<String, String> attributes) {
    /// The type of events about tasks. Docker has none: they are sent only to those who ask for this type.
    static final String TASK = "task";

    /// The attribute of a change that the cluster made by itself.
    private static final String REASON = "reason";

    /// The kinds of changes that events are made of.
    static Class<?>[] kinds(boolean withTasks) {
        Class<?>[] all = {
            Change.OfNode.class,
            Change.OfService.class,
            Change.OfFile.class,
            Change.OfResource.class,
            Change.OfNetwork.class,
            Change.OfTask.class
        };
        return withTasks ? all : Arrays.copyOf(all, all.length - 1);
    }

    /// @param view for the names of what a task belongs to
    /// @param leading whether this manager is the leader
    static Optional<ClusterEvent> of(Change change, View view, boolean leading) {
        return switch (change) {
            case Change.OfNode(var before, var after) -> node(before, after, leading);
            case Change.OfService(var before, var after) -> service(before, after);
            case Change.OfFile(var before, var after) -> file(before, after);
            case Change.OfNetwork(var before, var after) -> network(before, after);
            case Change.OfTask(var before, var after) ->
                    after != null ? task(before, after, view) : stopped(before, view);

            case Change.OfResource(var before, var after) ->
                    decision(findDecision(before), findDecision(after));
            case Change.OfCluster _, Change.OfAttached _, Change.OfClaim _, Change.OfEverything _ ->
                    Optional.empty();
        };
    }

    /// What the controller of groups has decided.
    private static Optional<ClusterEvent> decision(
            Optional<GroupDecision> before, Optional<GroupDecision> after) {
        return after.filter(_ -> !after.equals(before))
                .map(decision ->
                        new ClusterEvent(
                                GroupLabels.EVENT,
                                "decide",
                                decision.group(),
                                Map.of("name", decision.group(), "decision", decision.text())));
    }

    private static Optional<GroupDecision> findDecision(@Nullable StoredResource resource) {
        return Optional.ofNullable(resource)
                .filter(each -> each.kind().equals(GroupDecision.KIND.name()))
                .map(GroupDecision.KIND::decode);
    }

    /// The tasks of a removed service are deleted when they end, without a last state.
    private static Optional<ClusterEvent> stopped(@Nullable Task last, View view) {
        return last == null
                        || last.state() != TaskState.RUNNING
                        || last.desired() != TaskState.REMOVE
                ? Optional.empty()
                : task(null, last, view)
                        .map(event ->
                                new ClusterEvent(
                                        TASK,
                                        Words.of(TaskState.SHUTDOWN),
                                        event.id(),
                                        event.attributes()));
    }

    /// A task that began to run or ended; what the leader alone sees on the way there is left out.
    private static Optional<ClusterEvent> task(@Nullable Task before, Task after, View view) {
        if (after.state().before(TaskState.RUNNING)
                || before != null && before.state() == after.state()) {
            return Optional.empty();
        }
        Map<String, String> attributes = new LinkedHashMap<>();
        String service =
                view.service(after.serviceId())
                        .map(each -> each.spec().name())
                        .orElse(after.serviceId().value());
        attributes.put("name", after.slotName(service));
        attributes.put("service", service);
        NodeId node = after.nodeId();
        if (node != null) {
            attributes.put(
                    "node",
                    view.node(node)
                            .map(each -> each.description().hostname())
                            .orElse(node.value()));
        }
        if (!after.status().error().isEmpty()) {
            attributes.put("error", after.status().briefError());
        }
        String action = after.state() == TaskState.RUNNING ? "start" : Words.of(after.state());
        return Optional.of(new ClusterEvent(TASK, action, after.id().value(), attributes));
    }

    private static Optional<ClusterEvent> node(
            @Nullable Node before, @Nullable Node after, boolean leading) {
        Node present = after == null ? before : after;
        if (present == null) {
            return Optional.empty();
        }
        Map<String, String> attributes = new LinkedHashMap<>();
        String name = present.spec().name();
        attributes.put("name", name.isEmpty() ? present.description().hostname() : name);
        if (before != null && after != null) {
            changed(
                    attributes,
                    "availability",
                    Words.of(before.spec().availability()),
                    Words.of(after.spec().availability()));
            changed(
                    attributes,
                    "role",
                    Words.of(before.spec().role()),
                    Words.of(after.spec().role()));
            changed(attributes, "state", state(before, leading), state(after, leading));
            if (before.spec().drainReason().isEmpty() && !after.spec().drainReason().isEmpty()) {
                attributes.put(REASON, after.spec().drainReason());
            }
        }
        return Optional.of(
                new ClusterEvent("node", action(before, after), present.id().value(), attributes));
    }

    private static Optional<ClusterEvent> service(
            @Nullable Service before, @Nullable Service after) {
        Service present = after == null ? before : after;
        if (present == null) {
            return Optional.empty();
        }
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("name", present.spec().name());
        if (before != null && after != null) {
            changed(attributes, "replicas", replicas(before), replicas(after));
            changed(
                    attributes,
                    "image",
                    before.spec().task().container().image(),
                    after.spec().task().container().image());
            changed(attributes, "updatestate", state(before), state(after));
            Scaling scaling = after.lastScaling();
            if (scaling != null && !scaling.equals(before.lastScaling())) {
                attributes.put(REASON, scaling.reason());
            }
        }
        return Optional.of(
                new ClusterEvent(
                        "service", action(before, after), present.id().value(), attributes));
    }

    private static Optional<ClusterEvent> file(
            @Nullable StoredFile before, @Nullable StoredFile after) {
        return Optional.ofNullable(after == null ? before : after)
                .map(present ->
                        new ClusterEvent(
                                present.kind().toString(),
                                action(before, after),
                                present.id(),
                                Map.of("name", present.name())));
    }

    private static Optional<ClusterEvent> network(
            @Nullable Network before, @Nullable Network after) {
        return Optional.ofNullable(after == null ? before : after)
                .map(present ->
                        new ClusterEvent(
                                "network",
                                action(before, after),
                                present.id(),
                                Map.of("name", present.spec().name())));
    }

    private static String action(@Nullable Object before, @Nullable Object after) {
        return before == null ? "create" : after == null ? "remove" : "update";
    }

    private static void changed(
            Map<String, String> attributes, String what, String before, String after) {
        if (!before.equals(after)) {
            if (!before.isEmpty()) {
                attributes.put(what + ".old", before);
            }
            if (!after.isEmpty()) {
                attributes.put(what + ".new", after);
            }
        }
    }

    private static String replicas(Service service) {
        return service.spec().mode() instanceof ServiceMode.Replicated(long replicas)
                ? Long.toString(replicas)
                : "";
    }

    private static String state(Service service) {
        UpdateStatus status = service.updateStatus();
        return status == null ? "" : Words.of(status.state());
    }

    /// Only the leader knows READY. For the others a node is ready unless the log says that it is down.
    private static String state(Node node, boolean leading) {
        NodeStatus status = node.status();
        Node seen =
                !leading && status.state() == NodeState.UNKNOWN
                        ? node.withStatus(new NodeStatus(NodeState.READY, "", status.address()))
                        : node;
        return Words.of(NodeJson.status(seen).state());
    }
}
