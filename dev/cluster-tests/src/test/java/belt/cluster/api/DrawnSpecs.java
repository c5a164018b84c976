package belt.cluster.api;

import belt.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Specs of services for the comparison, which are the same on both sides for one seed.
record DrawnSpecs(Random random) {
    private static final long SECOND = 1_000_000_000;
    private static final String[] CONTAINER = {"TaskTemplate", "ContainerSpec"};

    /// Each task is pinned to a node, since no two schedulers choose alike.
    JsonObject service(String name, int port) {
        var container =
                JsonObject.empty()
                        .put("hello:latest", "Image")
                        .put(SECOND / 10, "StopGracePeriod")
                        .put(
                                List.of(
                                        "/bin/sh",
                                        "-c",
                                        "echo line; echo line >&2; exec /bin/hello"),
                                "Command");
        maybe(container, List.of("A=" + random.nextInt(3)), "Env");
        maybe(container, Map.of("tier", "t" + random.nextInt(2)), "Labels");
        maybe(container, "peer-{{.Task.Slot}}", "Hostname");
        maybe(
                container,
                List.of(
                        Map.of(
                                "Type",
                                "tmpfs",
                                "Target",
                                "/t",
                                "TmpfsOptions",
                                Map.of("SizeBytes", 1 << 20))),
                "Mounts");
        maybe(container, Map.of("Search", List.of("a.example")), "DNSConfig");
        maybe(container, List.of("127.0.0.9 db"), "Hosts");
        maybe(container, false, "Init");
        maybe(container, List.of("CAP_NET_ADMIN"), "CapabilityAdd");
        maybe(container, List.of(Map.of("Name", "nofile", "Soft", 512, "Hard", 1024)), "Ulimits");
        var spec =
                JsonObject.empty()
                        .put(name, "Name")
                        .put(container, CONTAINER)
                        .put(
                                List.of("node.hostname==node" + (1 + random.nextInt(2))),
                                "TaskTemplate",
                                "Placement",
                                "Constraints")
                        .put(Map.of("Parallelism", 0, "Monitor", SECOND / 2), "UpdateConfig")
                        .put(Map.of("Parallelism", 0, "Monitor", SECOND / 2), "RollbackConfig")
                        .put(
                                random.nextInt(4) == 0
                                        ? Map.of("Global", Map.of())
                                        : Map.of(
                                                "Replicated",
                                                Map.of("Replicas", random.nextInt(3))),
                                "Mode");
        maybe(spec, Map.of("tier", "t" + random.nextInt(2)), "Labels");
        maybe(
                spec,
                List.of(Map.of("Target", "shop", "Aliases", List.of("alias"))),
                "TaskTemplate",
                "Networks");
        maybe(
                spec,
                Map.of(
                        "Limits",
                        Map.of("MemoryBytes", 64 << 20),
                        "Reservations",
                        Map.of("NanoCPUs", SECOND / 100)),
                "TaskTemplate",
                "Resources");
        maybe(
                spec,
                Map.of("Condition", "on-failure", "Delay", SECOND, "MaxAttempts", 2),
                "TaskTemplate",
                "RestartPolicy");
        maybe(
                spec,
                List.of(Map.of("TargetPort", 80, "PublishedPort", port)),
                "EndpointSpec",
                "Ports");
        return spec;
    }

    /// One whose task ends with an error, once.
    JsonObject failing(String name) {
        return service(name, 8099)
                .put(
                        List.of("/bin/sh", "-c", "sleep 1; exit 3"),
                        "TaskTemplate",
                        "ContainerSpec",
                        "Command")
                .put(Map.of("Condition", "none"), "TaskTemplate", "RestartPolicy")
                .put(Map.of("Replicated", Map.of("Replicas", 1)), "Mode");
    }

    /// One that a manager must refuse.
    JsonObject wrong() {
        JsonObject spec = service("wrong", 8098);
        return switch (random.nextInt(7)) {
            case 0 -> spec.put("no name", "Name");
            case 1 -> spec.put("", "TaskTemplate", "ContainerSpec", "Image");
            case 2 -> spec.put(List.of("node.role"), "TaskTemplate", "Placement", "Constraints");
            case 3 -> spec.put(List.of(Map.of("Target", "none-such")), "TaskTemplate", "Networks");
            case 4 ->
                    spec.put(
                            Map.of("Limits", Map.of("MemoryBytes", 1)),
                            "TaskTemplate",
                            "Resources");
            case 5 ->
                    spec.put(
                            Map.of("Mode", "dnsrr", "Ports", List.of(Map.of("TargetPort", 80))),
                            "EndpointSpec");
            default -> spec.put("{{.Nothing}}", "TaskTemplate", "ContainerSpec", "Hostname");
        };
    }

    private void maybe(JsonObject object, Object value, String... path) {
        if (random.nextInt(5) < 2) {
            object.put(value, path);
        }
    }
}
