package belt.client;

import static belt.client.ApiRequests.filters;
import static belt.client.ApiRequests.word;

import belt.core.StackLabel;
import belt.model.ResourceType;
import java.util.List;
import java.util.Map;

/// A request that a {@link Snapshot} can send in advance. The subject clients take their targets from here.
public final class Read {
    public static final Read NODES = new Read("/nodes?compact=2");
    public static final Read SERVICES = new Read("/services?status=true");
    public static final Read NETWORKS = new Read("/networks");
    public static final Read CLAIMS = new Read("/belt/v1/claims");
    public static final Read NODE_VOLUMES = new Read("/belt/v1/node-volumes");
    public static final Read IMAGES = new Read("/belt/v1/images");
    public static final Read LEADER_FEATURES = new Read("/belt/v1/container-features");
    public static final Read RESERVED_PORTS = new Read("/belt/v1/reserved-ports");

    /// For each state of a task. Limits what is read in vain for a large service.
    private static final int MAX_TASKS = 200;

    private final String target;

    private Read(String target) {
        this.target = target;
    }

    public static Read service(String name) {
        return new Read("/services/" + word(name));
    }

    public static Read files(SharedFile.Kind kind) {
        return new Read(kind.path());
    }

    public static Read resources(ResourceType<?> type, String namePrefix) {
        return new Read(ResourceClient.path(type) + "?prefix=" + word(namePrefix));
    }

    /// For {@link TaskClient#findAll(Read)}.
    public static Read tasksOfService(String name) {
        return tasks("service", name);
    }

    /// For {@link TaskClient#findAll(Read)}.
    public static Read tasksOfStack(String name) {
        return tasks("label", StackLabel.NAME + "=" + name);
    }

    private static Read tasks(String filter, String value) {
        return new Read(
                "/tasks" + filters(Map.of(filter, List.of(value))) + "&sample=" + MAX_TASKS);
    }

    /// Whether the response has an entry for each node.
    public boolean growsWithNodes() {
        return this == NODES || this == NODE_VOLUMES;
    }

    String target() {
        return target;
    }
}
