package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.Dialect.Rule;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.FailureAction;
import belt.model.GenericResource;
import belt.model.LogDriver;
import belt.model.NetworkAttachmentConfig;
import belt.model.Placement;
import belt.model.Resources;
import belt.model.RestartCondition;
import belt.model.RestartPolicy;
import belt.model.ServiceMode;
import belt.model.ServiceName;
import belt.model.ServiceSettings;
import belt.model.ServiceSpec;
import belt.model.TaskRuntime;
import belt.model.TaskSpec;
import belt.model.UpdateConfig;
import belt.model.UpdateOrder;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.StackSpec;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Converts a service of a compose file exactly as `docker stack deploy` does: any difference would replace its tasks whenever the other
/// tool deploys it.
///
/// @param key the service's name in the file
/// @param service its long form
record ServiceConverter(Namespace names, String key, JsonObject service) {
    /// Networks that every node has. They have no name resolution.
    private static final Set<String> NODE_NETWORKS = Set.of("host", "bridge", "none", "default");

    ServiceSpec convert() {
        JsonObject deploy = service.object("deploy");
        var spec =
                new ServiceSpec(
                        names.service(key),
                        new ServiceSettings(labels(deploy)),
                        task(deploy),
                        mode(deploy),
                        rolling(deploy, "update_config"),
                        rolling(deploy, "rollback_config"),
                        endpoint(deploy),
                        null,
                        names.compose().dialect());
        spec = new VolumeConverter(names).withClaims(spec, service);
        try {
            spec.checkAutoscale();
        } catch (IllegalArgumentException e) {
            throw new BeltException.InvalidInput(
                    StackProblem.AUTOSCALE,
                    "service " + key + " cannot be autoscaled: " + e.getMessage(),
                    e);
        }
        return new ComposeBehaviour(names, key, service).applyTo(spec.keepingScaled(0));
    }

    /// A scheduled job is not waited for.
    List<Dependency> dependencies() {
        JsonObject all = service.object(DependsOn.KEY);
        return all.members().keySet().stream()
                .filter(other ->
                        !names.compose()
                                .content()
                                .has("services", other, ExtensionKeys.KEY, "schedule"))
                .map(other ->
                        new Dependency(
                                names.service(other),
                                condition(all.object(other)),
                                !all.has(other, "required") || all.flag(other, "required")))
                .toList();
    }

    /// The keys of its networks.
    Set<String> networkKeys() {
        Set<String> own = service.object("networks").members().keySet();
        return own.isEmpty() && !names.stack().isEmpty() && !service.has("network_mode")
                ? Set.of("default")
                : own;
    }

    private Dependency.Condition condition(JsonObject entry) {
        Dependency.Condition given =
                Values.constant(entry, "condition", Dependency.Condition.SERVICE_STARTED);
        return given == Dependency.Condition.SERVICE_STARTED
                        && names.compose().dialect().has(Rule.STARTED_WITHOUT_HEALTH)
                ? Dependency.Condition.SERVICE_UP
                : given;
    }

    private Map<String, String> labels(JsonObject deploy) {
        Map<String, String> labels = names.labels(deploy.textMap("labels"));
        labels.putAll(new ExtensionLabels(names, key, service.object(ExtensionKeys.KEY)).convert());

        if (!names.stack().isEmpty()) {
            labels.put(StackSpec.IMAGE_LABEL, service.text("image"));
            String expected = service.has("network_mode") ? key : key.replace('.', '-');
            if (!names.service(key).equals(names.stack() + "_" + expected)) {
                labels.put(ServiceName.KEY_LABEL, key);
            }
        }
        return labels;
    }

    private TaskSpec task(JsonObject deploy) {
        return new TaskSpec(
                TaskRuntime.CONTAINER,
                new ContainerConverter(names, key, service).convert(),
                resources(deploy.object("resources", "limits")),
                resources(deploy.object("resources", "reservations")),
                restart(deploy),
                placement(deploy.object("placement")),
                service.has("logging")
                        ? new LogDriver(
                                service.text("logging", "driver"),
                                service.textMap("logging", "options"))
                        : null,
                attachments(),
                /* forceUpdate= */ 0);
    }

    private static ServiceMode mode(JsonObject deploy) {
        long replicas = Values.number(deploy, "replicas", 1);
        return switch (deploy.text("mode")) {
            case "global" -> new ServiceMode.Global();
            case "global-job" -> new ServiceMode.GlobalJob();
            case "replicated-job" -> new ServiceMode.ReplicatedJob(replicas, replicas);
            default -> new ServiceMode.Replicated(replicas);
        };
    }

    private static Resources resources(JsonObject given) {
        return new Resources(
                nanoCpus(Values.text(given, "cpus", "0")),
                Values.bytes(given, "memory"),
                given.number("pids"),
                given.objects("generic_resources").stream()
                        .map(each -> each.object("discrete_resource_spec"))
                        .map(each ->
                                new GenericResource(each.text("kind"), "", each.number("value")))
                        .toList());
    }

    private static Placement placement(JsonObject given) {
        return new Placement(
                given.texts("constraints"),
                given.objects("preferences").stream().map(each -> each.text("spread")).toList(),
                given.number("max_replicas_per_node"),
                List.of());
    }

    private List<NetworkAttachmentConfig> attachments() {
        String mode =
                NetworkKeys.findOwner(service).isPresent() ? "none" : service.text("network_mode");
        if (!mode.isEmpty()) {
            return List.of(
                    new NetworkAttachmentConfig(
                            mode.equals("default") ? "bridge" : mode, List.of(), Map.of()));
        }
        return networkKeys().stream()
                .map(this::attachment)
                .sorted(Comparator.comparing(NetworkAttachmentConfig::target))
                .toList();
    }

    private NetworkAttachmentConfig attachment(String network) {
        JsonObject given = service.object("networks", network);
        String target = names.name("networks", network);
        var aliases = new ArrayList<>(given.texts("aliases"));
        if (!NODE_NETWORKS.contains(target)) {
            aliases.add(key);
            if (names.compose().dialect().has(Rule.CONTAINER_ALIAS)
                    && !service.has("container_name")) {
                // Compose gives this name to the first container.
                aliases.add(names.stack() + "-" + key + "-1");
            }
        }
        return new NetworkAttachmentConfig(target, aliases, given.textMap("driver_opts"));
    }

    /// `deploy.restart_policy` takes precedence over `restart`.
    private RestartPolicy restart(JsonObject deploy) {
        if (deploy.has("restart_policy")) {
            JsonObject given = deploy.object("restart_policy");
            return new RestartPolicy(
                    Values.findConstant(given, "condition", RestartCondition.class),
                    Values.findDuration(given, "delay"),
                    given.number("max_attempts"),
                    Values.findDuration(given, "window"));
        }
        if (!service.has("restart")) {
            return RestartPolicy.DEFAULT;
        }
        String[] words = service.text("restart").split(":", 2);
        return new RestartPolicy(
                words[0].equals("on-failure") ? RestartCondition.ON_FAILURE : RestartCondition.ANY,
                null,
                words.length > 1 ? Long.parseLong(words[1]) : 0,
                null);
    }

    private static @Nullable UpdateConfig rolling(JsonObject deploy, String name) {
        if (!deploy.has(name)) {
            return null;
        }
        JsonObject given = deploy.object(name);
        return new UpdateConfig(
                Values.number(given, "parallelism", UpdateConfig.DEFAULT.parallelism()),
                Values.duration(given, "delay"),
                Values.findConstant(given, "failure_action", FailureAction.class),
                Values.findDuration(given, "monitor"),
                given.find("max_failure_ratio") instanceof Number ratio ? ratio.doubleValue() : 0,
                Values.findConstant(given, "order", UpdateOrder.class));
    }

    private EndpointSpec endpoint(JsonObject deploy) {
        return new EndpointSpec(
                Values.constant(deploy, "endpoint_mode", EndpointMode.VIP),
                new PortConverter(service).publicPorts());
    }

    /// Avoids `BigDecimal` where it can, because that class takes 20 ms to initialize.
    private static long nanoCpus(String cpus) {
        return cpus.equals("0") ? 0 : new BigDecimal(cpus).movePointRight(9).longValue();
    }
}
