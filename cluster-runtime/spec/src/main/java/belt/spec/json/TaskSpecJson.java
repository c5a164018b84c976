package belt.spec.json;

import belt.core.json.JsonObject;
import belt.model.GenericResource;
import belt.model.LogDriver;
import belt.model.NetworkAttachmentConfig;
import belt.model.Placement;
import belt.model.Platform;
import belt.model.Resources;
import belt.model.RestartPolicy;
import belt.model.TaskRuntime;
import belt.model.TaskSpec;
import belt.spec.ApiError;
import belt.spec.Rpc;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads and writes a `TaskSpec`.
public final class TaskSpecJson {

    /// The runtime of plain processes, in addition to Docker's own.
    static final String EXEC = "belt/exec";

    private TaskSpecJson() {}

    public static TaskSpec read(JsonObject task) {
        TaskRuntime runtime = runtime(task);

        return new TaskSpec(
                runtime,
                ContainerSpecJson.read(task.object("ContainerSpec")),
                limits(task.object("Resources").object("Limits")),
                reservations(task.object("Resources").object("Reservations")),
                restart(task.objectIfAny("RestartPolicy")),
                placement(task.object("Placement")),
                logDriver(task.objectIfAny("LogDriver")),
                networks(task.objects("Networks")),
                task.number("ForceUpdate"));
    }

    private static TaskRuntime runtime(JsonObject task) {
        String word = task.text("Runtime");
        if (word.equals("plugin") || task.has("PluginSpec")) {
            GoJson.rejectRequest(
                    task,
                    ApiError.badRequest("runtime type \"plugin\" only supported in experimental"));
        }
        if (!task.has("ContainerSpec")) {
            GoJson.rejectRequest(task, Rpc.invalidArgument("TaskSpec: missing runtime"));
        }
        return switch (word) {
            case "", "container" -> TaskRuntime.CONTAINER;
            case EXEC -> TaskRuntime.EXEC;
            default -> {
                GoJson.rejectRequest(
                        task,
                        ApiError.badRequest(
                                "unknown runtime \"" + word + "\": expected container or " + EXEC));
                yield TaskRuntime.CONTAINER;
            }
        };
    }

    private static Resources limits(JsonObject limits) {
        return new Resources(
                limits.number("NanoCPUs"),
                limits.number("MemoryBytes"),
                limits.number("Pids"),
                List.of());
    }

    /// Reads the reservations of a task, or the resources of a node.
    public static Resources reservations(JsonObject reservations) {
        List<GenericResource> generic = new ArrayList<>();
        for (JsonObject each : reservations.objects("GenericResources")) {
            if (each.has("NamedResourceSpec")) {
                JsonObject named = each.object("NamedResourceSpec");
                generic.add(new GenericResource(named.text("Kind"), named.text("Value"), 0));
                continue;
            }
            JsonObject discrete = each.object("DiscreteResourceSpec");
            generic.add(new GenericResource(discrete.text("Kind"), "", discrete.number("Value")));
        }
        return new Resources(
                reservations.number("NanoCPUs"), reservations.number("MemoryBytes"), 0, generic);
    }

    private static RestartPolicy restart(@Nullable JsonObject policy) {
        return policy == null
                ? RestartPolicy.DEFAULT
                : new RestartPolicy(
                        Words.condition(policy, "Condition"),
                        policy.durationIfAny("Delay"),
                        policy.number("MaxAttempts"),
                        policy.durationIfAny("Window"));
    }

    private static Placement placement(JsonObject placement) {
        return new Placement(
                placement.texts("Constraints"),
                placement.objects("Preferences").stream()
                        .map(each -> each.object("Spread").text("SpreadDescriptor"))
                        .toList(),
                placement.number("MaxReplicas"),
                placement.objects("Platforms").stream()
                        .map(each -> new Platform(each.text("Architecture"), each.text("OS")))
                        .toList());
    }

    static @Nullable LogDriver logDriver(@Nullable JsonObject driver) {
        return driver == null
                ? null
                : new LogDriver(driver.text("Name"), driver.textMap("Options"));
    }

    static List<NetworkAttachmentConfig> networks(List<JsonObject> networks) {
        return networks.stream()
                .map(each ->
                        new NetworkAttachmentConfig(
                                each.text("Target"),
                                each.texts("Aliases"),
                                each.textMap("DriverOpts")))
                .toList();
    }

    /// @param inService whether this is a service's template: only there does Docker specify the container runtime
    public static void members(JsonWriter o, TaskSpec task, boolean inService) {
        members(o, task, inService, false);
    }

    static void members(JsonWriter o, TaskSpec task, boolean inService, boolean marked) {
        ContainerSpecJson.write(o, task.container(), marked);
        o.object(
                "Resources",
                r -> {
                    r.object("Limits", l -> resources(l, task.limits()));
                    r.object("Reservations", l -> resources(l, task.reservations()));
                });
        restart(o, task.restart());
        placement(o, task.placement());
        o.arrayIfAny(
                "Networks",
                task.networks().stream().filter(each -> !each.isImplied()).toList(),
                TaskSpecJson::network);
        logDriver(o, "LogDriver", task.logDriver());
        o.number("ForceUpdate", task.forceUpdate());
        if (task.runtime() == TaskRuntime.EXEC) {
            o.text("Runtime", EXEC);
        } else if (inService) {
            o.text("Runtime", "container");
        }
    }

    public static void resources(JsonWriter o, Resources resources) {
        o.numberIfAny("NanoCPUs", resources.nanoCpus());
        o.numberIfAny("MemoryBytes", resources.memoryBytes());
        o.numberIfAny("Pids", resources.pids());
        o.arrayIfAny(
                "GenericResources",
                resources.generic(),
                (w, each) -> {
                    boolean named = !each.value().isEmpty();
                    w.object(g ->
                            g.object(
                                    named ? "NamedResourceSpec" : "DiscreteResourceSpec",
                                    s -> {
                                        s.text("Kind", each.kind());
                                        if (named) {
                                            s.text("Value", each.value());
                                        } else {
                                            s.number("Value", each.count());
                                        }
                                    }));
                });
    }

    private static void restart(JsonWriter o, RestartPolicy policy) {
        if (policy.equals(RestartPolicy.DEFAULT)) {
            return;
        }
        o.object(
                "RestartPolicy",
                r -> {
                    // older managers replace all tasks when a request spells out the default
                    if (policy.condition() != null || !r.isRequest()) {
                        r.text("Condition", Words.dashed(policy.conditionOrDefault()));
                    }
                    r.durationIfAny("Delay", policy.delay());
                    r.number("MaxAttempts", policy.maxAttempts());
                    r.durationIfAny("Window", policy.window());
                });
    }

    private static void placement(JsonWriter o, Placement placement) {
        o.object(
                "Placement",
                p -> {
                    p.textsIfAny("Constraints", placement.constraints());
                    p.arrayIfAny(
                            "Preferences",
                            placement.spreadOver(),
                            (w, descriptor) ->
                                    w.object(x ->
                                            x.object(
                                                    "Spread",
                                                    s -> s.text("SpreadDescriptor", descriptor))));
                    p.numberIfAny("MaxReplicas", placement.maxReplicas());
                    p.arrayIfAny(
                            "Platforms",
                            placement.platforms(),
                            (w, platform) ->
                                    w.object(x -> {
                                        x.textIfAny("Architecture", platform.architecture());
                                        x.textIfAny("OS", platform.os());
                                    }));
                });
    }

    private static void network(JsonWriter out, NetworkAttachmentConfig network) {
        out.object(o -> {
            o.textIfAny("Target", network.target());
            o.textsIfAny("Aliases", network.aliases());
            o.textsIfAny("DriverOpts", network.driverOptions());
        });
    }

    static void logDriver(JsonWriter o, String name, @Nullable LogDriver driver) {
        if (driver != null) {
            o.object(
                    name,
                    d -> {
                        d.textIfAny("Name", driver.name());
                        d.textsIfAny("Options", driver.options());
                    });
        }
    }
}
