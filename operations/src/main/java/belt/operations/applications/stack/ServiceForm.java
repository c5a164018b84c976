package belt.operations.applications.stack;

import static belt.operations.applications.stack.StackSpec.copy;

import belt.client.JsonObject;
import belt.client.ServiceDocument;
import belt.client.ServiceField;
import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.Durations;
import belt.operations.workspace.file.Compose;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A service of a compose file as the API takes it, member for member what the docker client makes of it: a difference would
/// replace its tasks whenever the other tool deploys.
///
/// @param stack the stack's name; empty for a service of `belt.yaml`
/// @param key the service's name in the file
/// @param service its long form
/// @param compose what is defined around it
record ServiceForm(String stack, String key, JsonObject service, Compose compose) {
    /// Networks that every node has by itself; nothing is looked up there by name.
    private static final Set<String> NODES_OWN = Set.of("host", "bridge", "none", "default");

    private static final BigDecimal NANO = BigDecimal.valueOf(1_000_000_000);

    static ServiceForm of(String stack, String key, JsonObject service, Compose compose) {
        return new ServiceForm(stack, key, service, compose);
    }

    JsonObject spec() {
        JsonObject deploy = service.object("deploy");
        Map<String, String> labels = StackSpec.labelled(stack, deploy.textMap("labels"));
        labels.putAll(ExtensionLabels.of(service));
        labels.putAll(StackRoutes.labels(this));
        labels.putAll(new StackVolumes(stack, compose).labels(service));
        if (!stack.isEmpty()) {
            labels.put(StackSpec.IMAGE_LABEL, service.text("image"));
        }
        var spec =
                JsonObject.empty()
                        .put(StackSpec.scoped(stack, key), "Name")
                        .put(labels, "Labels")
                        .put(new ContainerForm(this).spec(), ServiceField.container())
                        .put(resources(deploy.object("resources")), ServiceField.task("Resources"))
                        .put(placement(deploy.object("placement")), ServiceField.task("Placement"))
                        .put(networks(), ServiceField.NETWORKS.path())
                        .put(0L, ServiceField.FORCE_UPDATE.path())
                        .put(mode(deploy), "Mode")
                        .put(endpoint(deploy), "EndpointSpec");
        restart(deploy, spec);
        if (service.has("logging")) {
            var driver = JsonObject.empty();
            copy(service.object("logging"), "driver", driver, "Name");
            if (service.has("logging", "options")) {
                driver.put(service.textMap("logging", "options"), "Options");
            }
            spec.put(driver, ServiceField.LOG_DRIVER.path());
        }
        rolling(deploy, "update_config", spec, "UpdateConfig");
        rolling(deploy, "rollback_config", spec, "RollbackConfig");
        return scaled(new ServiceDocument(spec)).json();
    }

    private ServiceDocument scaled(ServiceDocument spec) {
        try {
            spec.checkAutoscale();
        } catch (IllegalArgumentException e) {
            throw new BeltException.InvalidInput(
                    StackProblem.AUTOSCALE,
                    "service " + key + " cannot be scaled by its load: " + e.getMessage(),
                    e);
        }
        return spec.keepingScaled(0);
    }

    private static JsonObject mode(JsonObject deploy) {
        var mode = JsonObject.empty();
        Object replicas = deploy.find("replicas");
        switch (deploy.text("mode")) {
            case "global" -> mode.put(JsonObject.empty(), "Global");
            case "global-job" -> mode.put(JsonObject.empty(), "GlobalJob");
            case "replicated-job" -> {
                mode.put(JsonObject.empty(), "ReplicatedJob");
                if (replicas != null) {
                    mode.put(replicas, "ReplicatedJob", "MaxConcurrent");
                    mode.put(replicas, "ReplicatedJob", "TotalCompletions");
                }
            }
            default -> {
                mode.put(JsonObject.empty(), "Replicated");
                if (replicas != null) {
                    mode.put(replicas, "Replicated", "Replicas");
                }
            }
        }
        return mode;
    }

    private static JsonObject resources(JsonObject given) {
        var resources = JsonObject.empty();
        for (String kind : List.of("limits", "reservations")) {
            if (!given.has(kind)) {
                continue;
            }
            JsonObject wanted = given.object(kind);
            var amounts = JsonObject.empty();
            if (wanted.has("cpus")) {
                amounts.put(
                        new BigDecimal(wanted.text("cpus")).multiply(NANO).longValue(), "NanoCPUs");
            }
            if (wanted.has("memory")) {
                amounts.put(ByteSize.parse(wanted.text("memory")).bytes(), "MemoryBytes");
            }
            copy(wanted, "pids", amounts, "Pids");
            List<JsonObject> generic =
                    wanted.objects("generic_resources").stream()
                            .map(each -> each.object("discrete_resource_spec"))
                            .map(each -> {
                                var one = JsonObject.empty();
                                copy(each, "kind", one, "DiscreteResourceSpec", "Kind");
                                copy(each, "value", one, "DiscreteResourceSpec", "Value");
                                return one;
                            })
                            .toList();
            if (!generic.isEmpty()) {
                amounts.put(generic, "GenericResources");
            }
            resources.put(amounts, kind.equals("limits") ? "Limits" : "Reservations");
        }
        return resources;
    }

    private static JsonObject placement(JsonObject given) {
        var placement = JsonObject.empty();
        copy(given, "constraints", placement, "Constraints");
        copy(given, "max_replicas_per_node", placement, "MaxReplicas");
        List<JsonObject> spread =
                given.objects("preferences").stream()
                        .map(each ->
                                JsonObject.empty()
                                        .put(each.text("spread"), "Spread", "SpreadDescriptor"))
                        .toList();
        if (!spread.isEmpty()) {
            placement.put(spread, "Preferences");
        }
        return placement;
    }

    private List<JsonObject> networks() {
        JsonObject own = service.object("networks");
        Set<String> keys =
                own.members().isEmpty() && !stack.isEmpty()
                        ? Set.of(StackSpec.DEFAULT)
                        : own.members().keySet();
        var networks = new ArrayList<JsonObject>();
        for (String network : keys) {
            String target = StackSpec.named(stack, network, compose, "networks");
            var attachment = JsonObject.empty().put(target, "Target");
            var aliases = new ArrayList<>(own.texts(network, "aliases"));
            if (!NODES_OWN.contains(target)) {
                aliases.add(key);
            }
            if (!aliases.isEmpty()) {
                attachment.put(aliases, "Aliases");
            }
            if (own.has(network, "driver_opts")) {
                attachment.put(own.textMap(network, "driver_opts"), "DriverOpts");
            }
            networks.add(attachment);
        }
        networks.sort(Comparator.comparing(each -> each.text("Target")));
        return networks;
    }

    /// What `deploy` says, else what the older `restart` does.
    private void restart(JsonObject deploy, JsonObject spec) {
        String[] path = ServiceField.RESTART.path();
        if (deploy.has("restart_policy")) {
            JsonObject given = deploy.object("restart_policy");
            var policy = JsonObject.empty();
            copy(given, "condition", policy, "Condition");
            duration(given, "delay", policy, "Delay");
            copy(given, "max_attempts", policy, "MaxAttempts");
            duration(given, "window", policy, "Window");
            spec.put(policy, path);
        } else if (service.has("restart")) {
            String[] words = service.text("restart").split(":");
            var policy =
                    JsonObject.empty()
                            .put(words[0].equals("on-failure") ? "on-failure" : "any", "Condition");
            if (words.length > 1 && Long.parseLong(words[1]) > 0) {
                policy.put(Long.parseLong(words[1]), "MaxAttempts");
            }
            spec.put(policy, path);
        }
    }

    private static void rolling(JsonObject deploy, String name, JsonObject spec, String member) {
        if (!deploy.has(name)) {
            return;
        }
        JsonObject given = deploy.object(name);
        var config = JsonObject.empty().put(1L, "Parallelism");
        copy(given, "parallelism", config, "Parallelism");
        duration(given, "delay", config, "Delay");
        copy(given, "failure_action", config, "FailureAction");
        duration(given, "monitor", config, "Monitor");
        copy(given, "max_failure_ratio", config, "MaxFailureRatio");
        copy(given, "order", config, "Order");
        spec.put(config, member);
    }

    /// Copies a duration that is there, in nanoseconds.
    static void duration(JsonObject from, String name, JsonObject to, String member) {
        if (from.has(name)) {
            to.put(Durations.parse(from.text(name)).toNanos(), member);
        }
    }

    private JsonObject endpoint(JsonObject deploy) {
        var endpoint = JsonObject.empty();
        copy(deploy, "endpoint_mode", endpoint, "Mode");
        var ports = new ArrayList<JsonObject>();
        for (JsonObject given : service.objects("ports")) {
            var port = JsonObject.empty();
            copy(given, "protocol", port, "Protocol");
            copy(given, "target", port, "TargetPort");
            copy(given, "published", port, "PublishedPort");
            copy(given, "mode", port, "PublishMode");
            ports.add(port);
        }
        ports.sort(Comparator.comparingLong(port -> port.number("PublishedPort")));
        return ports.isEmpty() ? endpoint : endpoint.put(ports, "Ports");
    }
}
