package belt.engine;

import belt.core.json.JsonObject;
import belt.model.ContainerSpec;
import belt.model.Device;
import belt.model.DeviceRequest;
import belt.model.Healthcheck;
import belt.model.HostAccess;
import belt.model.LogDriver;
import belt.model.Mount;
import belt.model.TaskOption;
import belt.model.image.ClusterImage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The body of `POST /containers/create` (swarm-semantics §1.5). Unset values are left out, so that the image's and the
/// engine's defaults apply.
final class ContainerBody {

    private ContainerBody() {}

    static JsonObject of(NewContainer wanted) {
        ContainerSpec spec = wanted.spec();
        JsonObject body = JsonObject.empty();
        body.put(
                ClusterImage.find(spec.image()).map(ClusterImage::engineName).orElse(spec.image()),
                "Image");
        putText(body, "Hostname", spec.hostname());
        putText(body, "Domainname", spec.domainname());
        putText(body, "User", spec.user());
        putText(body, "WorkingDir", spec.dir());
        putText(body, "StopSignal", spec.stopSignal());
        putTexts(body, "Env", spec.env());
        putMap(body, "Labels", wanted.labels());
        List<String> access = HostAccess.restricted(spec);
        if (!access.isEmpty()) {
            body.put(String.join(", ", access), "Labels", HostAccess.LABEL);
        }
        putTexts(body, "Entrypoint", spec.command());
        putTexts(body, "Cmd", spec.args());
        putTrue(body, "Tty", spec.tty());
        putTrue(body, "OpenStdin", spec.openStdin());
        putTrue(body, "StdinOnce", spec.openStdin() && TaskOption.CLIENT_START.isSet(spec));
        Duration grace = spec.stopGracePeriod();
        if (grace != null) {
            body.put(DockerEngine.wholeSeconds(grace), "StopTimeout");
        }
        if (spec.healthcheck() != null) {
            body.put(health(spec.healthcheck()), "Healthcheck");
        }
        JsonObject exposed = JsonObject.empty();
        wanted.ports().forEach(binding -> exposed.put(Map.of(), portKey(binding)));
        putObject(body, "ExposedPorts", exposed);
        body.put(hostConfig(wanted), "HostConfig");
        if (!wanted.attachments()
                .isEmpty()) { // older engines take one here; the others are connected before the
            // start
            NewContainer.Attachment first = wanted.attachments().getFirst();
            body.put(
                    EngineNetworks.endpoint(first),
                    "NetworkingConfig",
                    "EndpointsConfig",
                    first.network());
        }
        return body;
    }

    private static JsonObject hostConfig(NewContainer wanted) {
        ContainerSpec spec = wanted.spec();
        JsonObject host = JsonObject.empty();
        putText(
                host,
                "NetworkMode",
                wanted.attachments().isEmpty()
                        ? wanted.network()
                        : wanted.attachments().getFirst().network());
        putText(host, "Isolation", spec.isolation());
        putTrue(host, "ReadonlyRootfs", spec.readOnly());
        if (spec.init() != null) {
            host.put(spec.init(), "Init");
        }
        putTexts(host, "GroupAdd", spec.groups());
        putTexts(host, "CapAdd", spec.capabilityAdd());
        putTexts(host, "CapDrop", spec.capabilityDrop());
        putTexts(host, "Dns", spec.dns().nameservers());
        putTexts(host, "DnsSearch", spec.dns().search());
        putTexts(host, "DnsOptions", spec.dns().options());
        putTexts(host, "ExtraHosts", spec.hosts().stream().map(ContainerBody::extraHost).toList());
        putTexts(host, "SecurityOpt", spec.privileges().securityOptions());
        putTrue(host, "Privileged", spec.privileged());
        putText(host, "PidMode", spec.pidMode());
        putText(host, "IpcMode", spec.ipcMode());
        putText(host, "Runtime", spec.ociRuntime());
        spec.devices().forEach(device -> host.add(device(device), "Devices"));
        spec.deviceRequests()
                .forEach(request -> host.add(deviceRequest(request), "DeviceRequests"));
        putMap(host, "Sysctls", spec.sysctls());
        putNumber(host, "OomScoreAdj", spec.oomScoreAdj());
        putNumber(host, "Memory", wanted.limits().memoryBytes());
        putNumber(host, "NanoCpus", wanted.limits().nanoCpus());
        putNumber(host, "PidsLimit", wanted.limits().pids());
        spec.ulimits().forEach(limit -> host.add(ulimit(limit), "Ulimits"));
        for (Mount mount : spec.mounts()) {
            String relabel = spec.selinuxRelabel().getOrDefault(mount.target(), "");
            if (!relabel.isEmpty() && hasShortForm(mount)) {
                host.add(relabelledBind(mount, relabel), "Binds");
            } else if (mount.tmpfs() != null && !mount.tmpfs().flags().isEmpty()) {
                host.put(tmpfs(mount, mount.tmpfs()), "Tmpfs", mount.target());
            } else {
                host.add(mount(mount), "Mounts");
            }
        }
        LogDriver driver = wanted.logDriver();
        if (driver != null) {
            // options without a name are for the engine's default driver
            JsonObject log = JsonObject.empty();
            putText(log, "Type", driver.name());
            putMap(log, "Config", driver.options());
            putObject(host, "LogConfig", log);
        }
        JsonObject bindings = JsonObject.empty();
        for (NewContainer.Binding binding : wanted.ports()) {
            int published = binding.port().published();
            bindings.add(
                    JsonObject.empty()
                            .put(binding.address(), "HostIp")
                            .put(published == 0 ? "" : Integer.toString(published), "HostPort"),
                    portKey(binding));
        }
        putObject(host, "PortBindings", bindings);
        return host;
    }

    private static JsonObject device(Device device) {
        return JsonObject.empty()
                .put(device.source(), "PathOnHost")
                .put(device.target(), "PathInContainer")
                .put(device.permissions(), "CgroupPermissions");
    }

    private static JsonObject deviceRequest(DeviceRequest request) {
        JsonObject node = JsonObject.empty();
        putText(node, "Driver", request.driver());
        putNumber(node, "Count", request.count());
        putTexts(node, "DeviceIDs", request.ids());
        if (!request.capabilities().isEmpty()) {
            node.put(List.of(request.capabilities()), "Capabilities");
        }
        putMap(node, "Options", request.options());
        return node;
    }

    private static boolean hasShortForm(Mount mount) {
        return mount.type().equals("bind")
                && !mount.nonRecursive()
                && mount.source().startsWith("/")
                && !(mount.source() + mount.target()).contains(":");
    }

    /// The engine relabels only bind mounts that are given in the short form.
    private static String relabelledBind(Mount mount, String relabel) {
        return "%s:%s:%s,%s%s"
                .formatted(
                        mount.source(),
                        mount.target(),
                        mount.readOnly() ? "ro" : "rw",
                        relabel,
                        mount.propagation().isEmpty() ? "" : "," + mount.propagation());
    }

    private static String portKey(NewContainer.Binding binding) {
        String protocol = binding.port().protocol().name().toLowerCase(Locale.ROOT);
        return binding.port().target() + "/" + protocol;
    }

    /// The spec has `IP name [alias…]`, the engine expects `name:IP`; further aliases are dropped as Swarm does.
    private static String extraHost(String line) {
        String[] words = line.strip().split("\\s+");
        return words.length < 2 ? line : words[1] + ":" + words[0];
    }

    private static JsonObject ulimit(String text) {
        int equals = text.indexOf('=');
        String[] values = text.substring(equals + 1).split(":");
        JsonObject limit = JsonObject.empty();
        limit.put(text.substring(0, Math.max(0, equals)), "Name");
        limit.put(Long.parseLong(values[0]), "Soft");
        limit.put(Long.parseLong(values[values.length - 1]), "Hard");
        return limit;
    }

    private static JsonObject health(Healthcheck check) {
        JsonObject node = JsonObject.empty();
        putTexts(node, "Test", check.test());
        putNumber(node, "Interval", check.interval().toNanos());
        putNumber(node, "Timeout", check.timeout().toNanos());
        putNumber(node, "StartPeriod", check.startPeriod().toNanos());
        putNumber(node, "StartInterval", check.startInterval().toNanos());
        putNumber(node, "Retries", check.retries());
        return node;
    }

    private static JsonObject mount(Mount mount) {
        JsonObject node = JsonObject.empty();
        putText(node, "Type", mount.type());
        putText(node, "Source", mount.source());
        putText(node, "Target", mount.target());
        putTrue(node, "ReadOnly", mount.readOnly());
        putText(node, "Consistency", mount.consistency());
        if (mount.type().equals("bind")) {
            JsonObject bind = JsonObject.empty();
            putText(bind, "Propagation", mount.propagation());
            putTrue(bind, "NonRecursive", mount.nonRecursive());
            putTrue(bind, "CreateMountpoint", mount.createMountpoint());
            putObject(node, "BindOptions", bind);
        }
        if (mount.volume() != null) {
            node.put(volume(mount.volume()), "VolumeOptions");
        }
        if (mount.tmpfs() != null) {
            JsonObject tmpfs = JsonObject.empty();
            putNumber(tmpfs, "SizeBytes", mount.tmpfs().sizeBytes());
            putNumber(tmpfs, "Mode", mount.tmpfs().mode());
            node.put(tmpfs, "TmpfsOptions");
        }
        return node;
    }

    /// Mounts accept options such as `noexec` only since API 1.46; this older form works on every engine.
    private static String tmpfs(Mount mount, Mount.TmpfsOptions options) {
        var words = new ArrayList<String>();
        if (mount.readOnly()) {
            words.add("ro");
        }
        if (options.mode() != 0) {
            words.add("mode=" + Long.toOctalString(options.mode()));
        }
        if (options.sizeBytes() != 0) {
            words.add("size=" + options.sizeBytes());
        }
        words.addAll(options.flags());
        return String.join(",", words);
    }

    private static JsonObject volume(Mount.VolumeOptions options) {
        JsonObject node = JsonObject.empty();
        putTrue(node, "NoCopy", options.noCopy());
        putMap(node, "Labels", options.labels());
        putText(node, "Subpath", options.subpath());
        // options without a name are for the default driver, `local`, which mounts NFS and the like
        // by them
        JsonObject driver = JsonObject.empty();
        putText(driver, "Name", options.driver());
        putMap(driver, "Options", options.driverOptions());
        putObject(node, "DriverConfig", driver);
        return node;
    }

    private static void putText(JsonObject node, String key, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            node.put(value, key);
        }
    }

    private static void putTrue(JsonObject node, String key, boolean value) {
        if (value) {
            node.put(true, key);
        }
    }

    private static void putNumber(JsonObject node, String key, long value) {
        if (value != 0) {
            node.put(value, key);
        }
    }

    private static void putTexts(JsonObject node, String key, Collection<String> values) {
        if (!values.isEmpty()) {
            node.put(List.copyOf(values), key);
        }
    }

    private static void putMap(JsonObject node, String key, Map<String, String> values) {
        if (!values.isEmpty()) {
            node.put(JsonObject.of(values), key);
        }
    }

    private static void putObject(JsonObject node, String key, JsonObject value) {
        if (!value.isEmpty()) {
            node.put(value, key);
        }
    }
}
