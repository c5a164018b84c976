package belt.operations.applications.relocation;

import belt.client.TaskGroup;
import belt.model.TaskSpec;

/// One task of a group. Instances are created only while their node is examined.
record PlacedTask(TaskGroup group, int index) {
    String serviceId() {
        return group.key().serviceId();
    }

    /// Its node in the cluster, even if a {@link Workload} has moved it.
    String nodeId() {
        return group.key().nodeId();
    }

    TaskSpec spec() {
        return group.key().spec();
    }

    long slot() {
        return group.slot(index);
    }
}
