package belt.agent.container;

import belt.agent.task.TaskWork;
import belt.engine.ContainerState;
import belt.engine.TaskNames;
import belt.model.NodeId;
import belt.model.SecretReferences;
import belt.model.SecretValues;
import belt.model.TaskId;
import java.util.HashMap;
import java.util.Map;

/// The labels that identify a task's container (swarm-semantics §1.5). They override the spec's labels.
final class TaskLabels {
    static final String TASK_ID = "com.docker.swarm.task.id";
    static final String SERVICE_NAME = "com.docker.swarm.service.name";
    static final String TASK_NAME = "com.docker.swarm.task.name";
    private static final String NODE_ID = "com.docker.swarm.node.id";

    private TaskLabels() {}

    static Map<String, String> of(TaskWork work, SecretValues stored) {
        var labels = new HashMap<>(work.spec().task().container().labels());
        labels.put("com.docker.swarm.task", "");
        labels.put(TASK_ID, work.id().value());
        labels.put(TASK_NAME, work.name());
        labels.put(NODE_ID, work.node().id().value());
        labels.put("com.docker.swarm.service.id", work.task().serviceId().value());
        labels.put(SERVICE_NAME, work.spec().name());
        if (!stored.values().isEmpty()) {
            labels.put(SecretReferences.LABEL, Long.toString(stored.version()));
        }
        return labels;
    }

    /// Whether the container was created with these values, which it keeps when it starts again.
    static boolean hasValues(ContainerState container, SecretValues stored) {
        return stored.values().isEmpty()
                || Long.toString(stored.version())
                        .equals(container.labels().get(SecretReferences.LABEL));
    }

    /// The task that created the container. The paths of its secrets and name files contain this ID.
    static TaskId creator(ContainerState container) {
        return new TaskId(container.labels().getOrDefault(TASK_ID, ""));
    }

    /// The task that has the container now.
    static TaskId owner(ContainerState container) {
        return TaskNames.findOwner(container.name(), container.labels().getOrDefault(TASK_NAME, ""))
                .map(TaskId::new)
                .orElseGet(() -> creator(container));
    }

    static String ofNode(NodeId node) {
        return NODE_ID + "=" + node;
    }
}
