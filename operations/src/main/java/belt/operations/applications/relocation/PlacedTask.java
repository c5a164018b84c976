package belt.operations.applications.relocation;

import belt.client.TaskGroup;
import belt.model.TaskSpec;
import java.util.stream.Stream;

/// One task of a group. Instances are created only while their node is examined.
record PlacedTask(TaskGroup group, int index) {
    String serviceId() {
        return group.key().serviceId();
    }

    /// Its node in the cluster, even if a forecast has moved it.
    String nodeId() {
        return group.key().nodeId();
    }

    TaskSpec spec() {
        return group.key().spec();
    }

    /// Its local mounts, with the names that they have on a node.
    Stream<LocalMount> mounts(String service, String hostname) {
        String slot = slot() == 0 ? nodeId() : Long.toString(slot());
        return LocalMount.in(spec()).stream()
                .map(mount ->
                        mount.with(".Service.Name", service)
                                .with(".Task.Slot", slot)
                                .with(".Node.Hostname", hostname));
    }

    long slot() {
        return group.slot(index);
    }
}
