package belt.operations.applications.stack;

import belt.client.JsonObject;
import belt.client.PublishedPort;
import belt.client.ServiceDocument;
import belt.client.SharedFile.Kind;
import belt.core.BeltException;
import belt.core.FileFailure;
import belt.core.Words;
import belt.core.yaml.YamlProblem;
import belt.model.route.ProxyLabels;
import belt.operations.applications.service.Dependency;
import belt.operations.workspace.file.Compose;
import belt.operations.workspace.file.FileProblem;
import belt.operations.workspace.invocation.Environment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// An application as objects of the API, as `docker stack deploy` sends them. Secrets and configs are referred to by
/// name; their ids are known once they exist.
///
/// @param name the stack's
/// @param compose what the files say
/// @param networks to be made, by name
/// @param files secrets and configs to be made, by kind and name
/// @param services by name
public record StackSpec(
        String name,
        Compose compose,
        Map<String, JsonObject> networks,
        Map<Kind, Map<String, JsonObject>> files,
        Map<String, JsonObject> services) {
    /// The label by which docker's client knows a stack's objects.
    static final String LABEL = "com.docker.stack.namespace";

    /// The service label with the image as the file has it.
    static final String IMAGE_LABEL = "com.docker.stack.image";

    static final String DEFAULT = "default";

    private static final Set<String> EVERY_ADDRESS = Set.of("", "0.0.0.0", "::", "[::]");

    /// @throws BeltException.InvalidInput if the content of a secret or config cannot be read
    public static StackSpec of(String name, Compose compose, Environment environment) {
        Map<Kind, Map<String, JsonObject>> files =
                Map.of(
                        Kind.SECRET,
                        files(name, compose, "secrets", environment),
                        Kind.CONFIG,
                        files(name, compose, "configs", environment));
        var services = new LinkedHashMap<String, JsonObject>();
        compose.section("services")
                .forEach((key, service) ->
                        services.put(
                                scoped(name, key),
                                ServiceForm.of(name, key, service, compose).spec()));
        services.putAll(new StackBackups(name, compose).backups());
        return new StackSpec(name, compose, networks(name, compose), files, services);
    }

    /// A service that belongs to no stack, and has the networks, volumes, secrets and configs of the cluster by their own names.
    ///
    /// @param service the long form of a compose file
    public static ServiceDocument alone(String name, JsonObject service) {
        return new ServiceDocument(
                ServiceForm.of(
                                "",
                                name,
                                service,
                                new Compose(JsonObject.empty(), Map.of(), List.of()))
                        .spec());
    }

    /// @param stack empty for none
    static String scoped(String stack, String name) {
        return stack.isEmpty() ? name : stack + "_" + name;
    }

    /// The name by which the cluster knows what a section of the files defines.
    static String named(String stack, String key, Compose compose, String section) {
        JsonObject entry = compose.section(section).getOrDefault(key, JsonObject.empty());
        return entry.text("name").isEmpty() ? scoped(stack, key) : entry.text("name");
    }

    /// Labels with the stack's among them.
    static Map<String, String> labelled(String stack, Map<String, String> labels) {
        var all = new LinkedHashMap<>(labels);
        if (!stack.isEmpty()) {
            all.put(LABEL, stack);
        }
        return all;
    }

    /// Whether an object with these labels belongs to the stack.
    public boolean has(Map<String, String> labels) {
        return LiveStack.belongs(labels, name);
    }

    /// Warnings about the backups of volumes.
    public List<String> volumeNotices() {
        return new StackBackups(name, compose).notices();
    }

    /// What a service waits for. A job with a schedule is not waited for.
    List<Dependency> dependencies(String service) {
        JsonObject all =
                compose.content()
                        .object("services", service.substring(name.length() + 1), "depends_on");
        return all.members().keySet().stream()
                .filter(key -> !compose.content().has("services", key, "x-belt", "schedule"))
                .map(key ->
                        new Dependency(
                                scoped(name, key),
                                Dependency.Condition.valueOf(
                                        all.text(key, "condition").toUpperCase(Locale.ROOT)),
                                !all.has(key, "required") || all.flag(key, "required")))
                .toList();
    }

    /// Whether a service is a job because another one waits for its end.
    boolean isAwaitedJob(String service) {
        return services.keySet().stream()
                .flatMap(each -> dependencies(each).stream())
                .anyMatch(each ->
                        each.service().equals(service)
                                && each.condition()
                                        == Dependency.Condition.SERVICE_COMPLETED_SUCCESSFULLY);
    }

    /// Names of images as the files have them.
    public Set<String> images() {
        return services.values().stream()
                .map(spec -> spec.text("Labels", IMAGE_LABEL))
                .filter(image -> !image.isEmpty())
                .collect(Collectors.toSet());
    }

    /// The service that publishes each port of the routing mesh, `8080/tcp`.
    public Map<String, String> ports() {
        var ports = new LinkedHashMap<String, String>();
        services.forEach((service, spec) ->
                StackChecks.ports(spec).forEach(port -> ports.put(port, service)));
        return ports;
    }

    /// The TCP ports at which each service shall answer on every node. Jobs are left out.
    public Map<String, List<Integer>> published() {
        var published = new LinkedHashMap<String, List<Integer>>();
        services.forEach((service, spec) -> {
            boolean none =
                    spec.has("Mode", "Replicated", "Replicas")
                            && spec.number("Mode", "Replicated", "Replicas") == 0;
            if (!spec.has("Mode", "ReplicatedJob") && !spec.has("Mode", "GlobalJob")) {
                published.put(
                        service,
                        StackChecks.ports(spec).stream()
                                .filter(port -> !none && port.endsWith("/tcp"))
                                .map(port -> Integer.parseInt(port.replace("/tcp", "")))
                                .toList());
            }
        });
        return published;
    }

    /// The published ports of each service, without those that the files want on one address only.
    public Map<String, List<PublishedPort>> publicPorts() {
        var ports = new LinkedHashMap<String, List<PublishedPort>>();
        compose.section("services")
                .forEach((key, service) ->
                        ports.put(
                                scoped(name, key),
                                service.objects("ports").stream()
                                        .filter(port ->
                                                EVERY_ADDRESS.contains(port.text("host_ip")))
                                        .map(StackSpec::port)
                                        .toList()));
        services.values().stream()
                .map(StackRoutes::ports)
                .filter(each -> !each.isEmpty())
                .forEach(each -> ports.put(ProxyLabels.SERVICE, each));
        return ports;
    }

    private static PublishedPort port(JsonObject port) {
        return new PublishedPort(
                (int) port.number("published"),
                (int) port.number("target"),
                port.has("protocol") ? port.text("protocol") : "tcp",
                port.text("mode").equals("host"));
    }

    /// Networks that services use, `default` for those that name none.
    private static Set<String> used(Compose compose) {
        var used = new LinkedHashSet<String>();
        for (JsonObject service : compose.section("services").values()) {
            Set<String> own = service.object("networks").members().keySet();
            used.addAll(own.isEmpty() ? Set.of(DEFAULT) : own);
        }
        return used;
    }

    /// Names of networks that have to be there already.
    List<String> externalNetworks() {
        Map<String, JsonObject> defined = compose.section("networks");
        return used(compose).stream()
                .map(key -> defined.getOrDefault(key, JsonObject.empty()))
                .filter(network -> network.flag("external"))
                .map(network -> network.text("name"))
                .toList();
    }

    /// Names of secrets or configs that have to be there already.
    List<String> externalFiles(Kind kind) {
        return compose.section(kind.word() + "s").values().stream()
                .filter(file -> file.flag("external"))
                .map(file -> file.text("name"))
                .toList();
    }

    private static Map<String, JsonObject> networks(String stack, Compose compose) {
        Map<String, JsonObject> defined = compose.section("networks");
        var networks = new LinkedHashMap<String, JsonObject>();
        for (String key : used(compose)) {
            JsonObject network = defined.getOrDefault(key, JsonObject.empty());
            if (!network.flag("external")) {
                String name = named(stack, key, compose, "networks");
                networks.put(name, network(stack, name, network));
            }
        }
        return networks;
    }

    private static JsonObject network(String stack, String name, JsonObject network) {
        String driver = network.text("driver");
        var body =
                JsonObject.empty()
                        .put(name, "Name")
                        .put(driver.isEmpty() ? "overlay" : driver, "Driver")
                        .put(labelled(stack, network.textMap("labels")), "Labels")
                        .put(network.flag("internal"), "Internal")
                        .put(network.flag("attachable"), "Attachable");
        if (network.flag("enable_ipv6")) {
            body.put(true, "EnableIPv6");
        }
        if (network.has("driver_opts")) {
            body.put(network.textMap("driver_opts"), "Options");
        }
        if (network.has("ipam")) {
            var pools = new ArrayList<JsonObject>();
            for (JsonObject pool : network.objects("ipam", "config")) {
                var config = JsonObject.empty();
                copy(pool, "subnet", config, "Subnet");
                copy(pool, "ip_range", config, "IPRange");
                copy(pool, "gateway", config, "Gateway");
                if (pool.has("aux_addresses")) {
                    config.put(pool.textMap("aux_addresses"), "AuxiliaryAddresses");
                }
                pools.add(config);
            }
            copy(network.object("ipam"), "driver", body, "IPAM", "Driver");
            body.put(pools, "IPAM", "Config");
            if (network.has("ipam", "options")) {
                body.put(network.textMap("ipam", "options"), "IPAM", "Options");
            }
        }
        return body;
    }

    /// Copies a member that is there.
    static void copy(JsonObject from, String name, JsonObject to, String... path) {
        Object value = from.find(name);
        if (value != null) {
            to.put(value, path);
        }
    }

    private static Map<String, JsonObject> files(
            String stack, Compose compose, String section, Environment environment) {
        var files = new LinkedHashMap<String, JsonObject>();
        compose.section(section)
                .forEach((key, file) -> {
                    if (!file.flag("external")) {
                        String name = named(stack, key, compose, section);
                        String place = compose.place(section, key);
                        byte[] content = content(place, key, file, environment);
                        int maxBytes =
                                (section.equals("secrets") ? Kind.SECRET : Kind.CONFIG).maxBytes();
                        if (!file.has("driver")
                                && (content.length == 0 || content.length > maxBytes)) {
                            throw new BeltException.InvalidInput(
                                    YamlProblem.BAD_VALUE,
                                    place
                                            + ": "
                                            + key
                                            + " has "
                                            + Words.count(content.length, "byte")
                                            + ", and may have 1 to "
                                            + maxBytes);
                        }
                        var spec =
                                JsonObject.empty()
                                        .put(name, "Name")
                                        .put(labelled(stack, file.textMap("labels")), "Labels")
                                        .put(Base64.getEncoder().encodeToString(content), "Data");
                        copy(file, "driver", spec, "Driver", "Name");
                        copy(file, "driver_opts", spec, "Driver", "Options");
                        copy(file, "template_driver", spec, "Templating", "Name");
                        files.put(name, spec);
                    }
                });
        return files;
    }

    private static byte[] content(
            String place, String key, JsonObject file, Environment environment) {
        if (file.has("content")) {
            return file.text("content").getBytes(StandardCharsets.UTF_8);
        }
        if (file.has("driver")) {
            return new byte[0];
        }
        if (file.has("environment")) {
            String variable = file.text("environment");
            String value = environment.env().get(variable);
            if (value == null) {
                throw new BeltException.InvalidInput(
                        YamlProblem.BAD_VALUE,
                        place
                                + ": "
                                + key
                                + " is taken from the variable "
                                + variable
                                + ", which is not set");
            }
            return value.getBytes(StandardCharsets.UTF_8);
        }
        Path path = Path.of(file.text("file"));
        try {
            return Files.readAllBytes(path);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    FileProblem.UNREADABLE,
                    place + ": " + path + " cannot be read: " + FileFailure.reason(e),
                    e);
        }
    }
}
