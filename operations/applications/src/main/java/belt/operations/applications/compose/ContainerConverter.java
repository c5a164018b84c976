package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.ContainerSpec;
import belt.model.FileReference;
import belt.model.Healthcheck;
import belt.model.Mount;
import belt.model.image.ImageName;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Converts the container keys of a service.
///
/// @param key the service's name in the file
record ContainerConverter(Namespace names, String key, JsonObject service) {
    private static final String ALL = "ALL";

    /// Readable by all users.
    private static final long DEFAULT_MODE = 0444;

    ContainerSpec convert() {
        if (!service.object("credential_spec").members().isEmpty()) {
            throw unsupported("credential_spec is not supported: it is for Windows containers");
        }
        Set<String> added = capabilities("cap_add");
        return ContainerSpec.builder()
                .image(ImageName.tagged(service.text("image")))
                .labels(names.labels(service.textMap("labels")))
                .command(service.texts("entrypoint"))
                .args(service.texts("command"))
                .hostname(service.text("hostname"))
                .env(environment())
                .dir(service.text("working_dir"))
                .user(service.text("user"))
                .tty(service.flag("tty"))
                .openStdin(service.flag("stdin_open"))
                .readOnly(service.flag("read_only"))
                .stopSignal(service.text("stop_signal"))
                .stopGracePeriod(Values.findDuration(service, "stop_grace_period"))
                .init(service.has("init") ? service.flag("init") : null)
                .privatePorts(new PortConverter(service).privatePorts())
                .hosts(hosts())
                .mounts(service.objects("volumes").stream().map(this::mount).toList())
                .secrets(files("secrets"))
                .configs(files("configs"))
                .healthcheck(healthcheck())
                .dns(
                        new ContainerSpec.Dns(
                                service.texts("dns"),
                                service.texts("dns_search"),
                                service.texts("dns_opt")))
                .sysctls(service.textMap("sysctls"))
                .capabilityAdd(List.copyOf(added))
                .capabilityDrop(
                        capabilities("cap_drop").stream()
                                .filter(name -> !added.contains(name))
                                .toList())
                .ulimits(ulimits())
                .isolation(
                        service.text("isolation").equals("default")
                                ? ""
                                : service.text("isolation"))
                .oomScoreAdj(service.number("oom_score_adj"))
                .groups(service.texts("group_add"))
                .privileges(SecurityOptions.convert(service, names.compose().directory()))
                .domainname(service.text("domainname"))
                .privileged(service.flag("privileged"))
                .networkService(NetworkKeys.findOwner(service).map(names::service).orElse(""))
                .pidMode(service.text("pid"))
                .ipcMode(service.text("ipc"))
                .devices(DeviceKeys.devices(service))
                .deviceRequests(DeviceKeys.requests(service))
                .ociRuntime(service.text("runtime"))
                .selinuxRelabel(selinuxRelabel())
                .build();
    }

    /// Sorted, so that another order in the file does not change the service.
    private List<String> environment() {
        return service.object("environment").members().entrySet().stream()
                .map(each ->
                        each.getValue() == null
                                ? each.getKey()
                                : each.getKey() + "=" + each.getValue())
                .sorted()
                .toList();
    }

    private Map<String, String> selinuxRelabel() {
        return service.objects("volumes").stream()
                .filter(mount -> mount.has("bind", "selinux"))
                .collect(
                        Collectors.toMap(
                                mount -> mount.text("target"),
                                mount -> mount.text("bind", "selinux"),
                                (_, later) -> later));
    }

    private List<String> hosts() {
        return service.texts("extra_hosts").stream()
                .map(host -> host.split(":", 2))
                .map(host -> host[1] + " " + host[0])
                .toList();
    }

    private @Nullable Healthcheck healthcheck() {
        if (!service.has("healthcheck")) {
            return null;
        }
        JsonObject given = service.object("healthcheck");
        return given.flag("disable")
                ? new Healthcheck(
                        List.of("NONE"),
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        0)
                : new Healthcheck(
                        given.texts("test"),
                        Values.duration(given, "interval"),
                        Values.duration(given, "timeout"),
                        Values.duration(given, "start_period"),
                        Values.duration(given, "start_interval"),
                        given.number("retries"));
    }

    /// Sorted; `ALL` covers every other capability.
    private Set<String> capabilities(String list) {
        Set<String> all =
                service.texts(list).stream()
                        .map(name -> name.strip().toUpperCase(Locale.ROOT))
                        .map(name ->
                                name.equals(ALL) || name.startsWith("CAP_") ? name : "CAP_" + name)
                        .collect(Collectors.toCollection(TreeSet::new));
        return all.contains(ALL) ? Set.of(ALL) : all;
    }

    private List<String> ulimits() {
        JsonObject given = service.object("ulimits");
        return given.members().keySet().stream()
                .sorted()
                .map(name ->
                        name
                                + "="
                                + Values.number(given.object(name), "soft", given.number(name))
                                + ":"
                                + Values.number(given.object(name), "hard", given.number(name)))
                .toList();
    }

    private Mount mount(JsonObject given) {
        String type = given.text("type");
        if (type.equals("cluster") || type.equals("image")) {
            throw unsupported("mounts of type " + type + " are not supported");
        }
        String source = given.text("source");
        boolean named = type.equals("volume") && !source.isEmpty();
        return new Mount(
                type,
                named ? names.name("volumes", source) : source,
                given.text("target"),
                given.flag("read_only"),
                given.text("consistency"),
                type.equals("bind") ? given.text("bind", "propagation") : "",
                /* nonRecursive= */ false,
                /* createMountpoint= */ false,
                named ? volume(source, given.object("volume")) : null,
                tmpfs(given.object("tmpfs")));
    }

    private Mount.VolumeOptions volume(String source, JsonObject options) {
        JsonObject volume = names.compose().content().object("volumes", source);
        return new Mount.VolumeOptions(
                options.flag("nocopy"),
                volume.flag("external") ? Map.of() : names.labels(volume.textMap("labels")),
                volume.text("driver"),
                volume.textMap("driver_opts"),
                options.text("subpath"));
    }

    private static Mount.@Nullable TmpfsOptions tmpfs(JsonObject given) {
        return given.has("size") || given.has("mode") || !given.texts("options").isEmpty()
                ? new Mount.TmpfsOptions(
                        Values.bytes(given, "size"), given.number("mode"), given.texts("options"))
                : null;
    }

    /// References by name; their ids are filled in when the service is deployed.
    private List<FileReference> files(String section) {
        return service.objects(section).stream()
                .map(given ->
                        new FileReference(
                                "",
                                names.name(section, given.text("source")),
                                Values.text(given, "target", given.text("source")),
                                Values.text(given, "uid", "0"),
                                Values.text(given, "gid", "0"),
                                Values.number(given, "mode", DEFAULT_MODE)))
                .sorted(Comparator.comparing(FileReference::name))
                .toList();
    }

    private BeltException unsupported(String reason) {
        return names.invalidService(ComposeProblem.UNSUPPORTED, key, reason)
                .withDetail("remove it from the file");
    }
}
