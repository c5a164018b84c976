package belt.operations.applications.compose;

import static java.util.Map.entry;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.ContainerSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The service keys that `docker compose` honours and `docker stack deploy` ignores. A stack must keep ignoring them: otherwise an
/// unchanged file would restart its services, possibly with more privileges.
final class ComposeOnlyKeys {
    /// Keys without which the application would break, with an alternative for each.
    private static final Map<String, String> UNSUPPORTED =
            new TreeMap<>(
                    Map.of(
                            "device_cgroup_rules", "list the devices under devices",
                            "models", "run the model server as a service",
                            "post_start",
                                    "run the command in the entrypoint, or in a service that depends on this one",
                            "pre_start", "run the command in a service that this one depends on",
                            "use_api_socket", "mount /var/run/docker.sock"));

    private static final Map<String, Shape> SHAPES =
            Map.ofEntries(
                    entry("container_name", Shape.TEXT),
                    entry("devices", Shape.list(DeviceKeys::readDevice)),
                    entry("domainname", Shape.TEXT),
                    entry("expose", Shape.TEXTS),
                    entry("external_links", Shape.TEXTS),
                    entry("gpus", DeviceKeys::readGpus),
                    entry("group_add", Shape.TEXTS),
                    entry("ipc", Shape.TEXT),
                    entry("links", Shape.TEXTS),
                    entry("network_mode", Shape.TEXT),
                    entry("pid", Shape.TEXT),
                    entry("privileged", Shape.FLAG),
                    entry("runtime", Shape.TEXT),
                    entry("security_opt", Shape.TEXTS));

    /// Keys that do not affect the containers of `docker compose up` either, so they need no notice.
    private static final Set<String> DESCRIPTIVE =
            Set.of("develop", "ports.app_protocol", "ports.name");

    /// The architectures of images, as nodes report them.
    private static final Map<String, String> ARCHITECTURES =
            Map.of("amd64", "x86_64", "x86_64", "x86_64", "arm64", "aarch64", "aarch64", "aarch64");

    private ComposeOnlyKeys() {}

    static Map<String, Shape> shapes() {
        var shapes = new TreeMap<>(SHAPES);
        UNSUPPORTED
                .keySet()
                .forEach(key ->
                        shapes.put(
                                key,
                                part ->
                                        part.isMapping()
                                                || (part.isList()
                                                        ? !part.elements().isEmpty()
                                                        : Shape.FLAG.read(part).equals(true))));
        shapes.replaceAll((_, shape) -> deferred(shape));
        return shapes;
    }

    /// Reads an invalid value as its error, which is thrown only if the key is honoured.
    static Shape deferred(Shape shape) {
        return part -> {
            try {
                return shape.read(part);
            } catch (BeltException.InvalidInput e) {
                return e;
            }
        };
    }

    private static List<String[]> paths(JsonObject service) {
        var paths = new ArrayList<String[]>();
        shapes().keySet().forEach(key -> paths.add(new String[] {key}));
        paths.add(DeviceKeys.reservations());
        for (String network : service.object("networks").members().keySet()) {
            NetworkKeys.ADDRESSES.forEach(
                    key -> paths.add(new String[] {"networks", network, key}));
        }
        return paths.stream().filter(service::has).toList();
    }

    /// Tells the operator of a stack which of the ignored keys a Compose project would honour.
    static Optional<String> findHint(Set<String> ignored) {
        String keys =
                ignored.stream()
                        .filter(SHAPES::containsKey)
                        .filter(key -> !Set.of("expose", "external_links").contains(key))
                        .collect(Collectors.joining(", "));
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "to apply "
                                + keys
                                + ", deploy with belt compose up, or with project: in belt.yaml");
    }

    /// Removes them from a service of a stack.
    static void remove(LocatedService service, Findings findings) {
        JsonObject keys = service.keys();
        findings.ignored().addAll(service.dropped());
        for (String[] path : paths(keys)) {
            keys.remove(path);
            findings.ignored().add(String.join(".", path));
        }
        if (keys.has("volumes")) {
            keys.put(
                    keys.objects("volumes").stream().map(ComposeOnlyKeys::withoutRelabel).toList(),
                    "volumes");
        }
    }

    private static JsonObject withoutRelabel(JsonObject mount) {
        return mount.object("bind").members().keySet().equals(Set.of("selinux"))
                ? mount.remove("bind")
                : mount.remove("bind", "selinux");
    }

    /// Reports the values that a service of a Compose project cannot have.
    static void check(LocatedService service) {
        JsonObject keys = service.keys();
        for (String[] path : paths(keys)) {
            if (keys.find(path) instanceof BeltException invalid) {
                throw invalid;
            }
            if ("".equals(keys.find(path))) {
                keys.remove(path);
            }
        }
        service.dropped().stream()
                .filter(path -> !DESCRIPTIVE.contains(path))
                .forEach(path -> service.ignore(path, "belt has no equivalent"));
        UNSUPPORTED.forEach((key, advice) -> {
            if (keys.flag(key)) {
                service.reject(key, advice);
            }
            keys.remove(key);
        });
        if (!keys.text("network_mode").matches("(service|container):.+")) {
            checkNamespace(service, "network_mode", List.of("host", "none", "bridge", "default"));
        }
        checkNamespace(service, "pid", List.of("host"));
        checkNamespace(service, "ipc", ContainerSpec.IPC_MODES);
        SecurityOptions.check(service);
        constrainPlatform(service);
        if (BuildKeys.findPolicy(keys).isEmpty()) {
            service.reject(
                    BuildKeys.POLICY,
                    "'"
                            + (keys.text(BuildKeys.POLICY) + " " + keys.text(BuildKeys.REFRESH))
                                    .strip()
                            + "' is not a known policy; use always, missing, never, build, daily, weekly, or an interval such as every_12h");
        }
    }

    private static void checkNamespace(LocatedService service, String key, List<String> modes) {
        String mode = service.keys().text(key);
        if (!mode.isEmpty() && !modes.contains(mode)) {
            service.reject(
                    key,
                    "'"
                            + mode
                            + "' "
                            + (mode.contains(":")
                                    ? "shares a namespace with a container that may run on another node"
                                    : "is not a known mode")
                            + "; remove it, or use "
                            + String.join(" or ", modes));
        }
    }

    /// Nodes do not emulate other architectures, so the service runs on the nodes that have this one.
    private static void constrainPlatform(LocatedService service) {
        String platform = service.keys().text("platform");
        if (!service.keys().has(BuildKeys.KEY)) {
            service.keys().remove("platform");
        }
        String architecture =
                ARCHITECTURES.get(platform.replaceFirst("^linux/", "").replaceFirst("/v\\d+$", ""));
        if (architecture != null) {
            service.append(
                    "node.platform.arch==" + architecture, "deploy", "placement", "constraints");
        } else if (!platform.isEmpty() && !platform.equals("linux")) {
            service.ignore(
                    "platform",
                    "each node pulls the image for its own platform, not for " + platform);
        }
    }
}
