package belt.engine;

import belt.model.ContainerSpec;
import belt.model.Device;
import belt.model.DeviceRequest;
import belt.model.Healthcheck;
import belt.model.HostAccess;
import belt.model.LogDriver;
import belt.model.Mount;
import belt.model.TaskOption;
import belt.model.image.ClusterImage;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private ContainerBody() {}

    static ObjectNode of(NewContainer wanted) {
        ContainerSpec spec = wanted.spec();
        ObjectNode body = NODES.objectNode();
        body.put(
                "Image",
                ClusterImage.find(spec.image()).map(ClusterImage::engineName).orElse(spec.image()));
        putText(body, "Hostname", spec.hostname());
        putText(body, "Domainname", spec.domainname());
        putText(body, "User", spec.user());
        putText(body, "WorkingDir", spec.dir());
        putText(body, "StopSignal", spec.stopSignal());
        putTexts(body, "Env", spec.env());
        putMap(body, "Labels", wanted.labels());
        List<String> access = HostAccess.restricted(spec);
        if (!access.isEmpty()) {
            body.withObject("/Labels").put(HostAccess.LABEL, String.join(", ", access));
        }
        putTexts(body, "Entrypoint", spec.command());
        putTexts(body, "Cmd", spec.args());
        putTrue(body, "Tty", spec.tty());
        putTrue(body, "OpenStdin", spec.openStdin());
        putTrue(body, "StdinOnce", spec.openStdin() && TaskOption.CLIENT_START.isSet(spec));
        Duration grace = spec.stopGracePeriod();
        if (grace != null) {
            body.put("StopTimeout", DockerEngine.wholeSeconds(grace));
        }
        if (spec.healthcheck() != null) {
            body.set("Healthcheck", health(spec.healthcheck()));
        }
        ObjectNode exposed = NODES.objectNode();
        wanted.ports().forEach(binding -> exposed.putObject(portKey(binding)));
        putObject(body, "ExposedPorts", exposed);
        body.set("HostConfig", hostConfig(wanted));
        if (!wanted.attachments()
                .isEmpty()) { // older engines take one here; the others are connected before the
            // start
            NewContainer.Attachment first = wanted.attachments().getFirst();
            body.putObject("NetworkingConfig")
                    .putObject("EndpointsConfig")
                    .set(first.network(), EngineNetworks.endpoint(first));
        }
        return body;
    }

    private static ObjectNode hostConfig(NewContainer wanted) {
        ContainerSpec spec = wanted.spec();
        ObjectNode host = NODES.objectNode();
        putText(
                host,
                "NetworkMode",
                wanted.attachments().isEmpty()
                        ? wanted.network()
                        : wanted.attachments().getFirst().network());
        putText(host, "Isolation", spec.isolation());
        putTrue(host, "ReadonlyRootfs", spec.readOnly());
        if (spec.init() != null) {
            host.put("Init", spec.init());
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
        spec.devices().forEach(device -> host.withArray("Devices").add(device(device)));
        spec.deviceRequests()
                .forEach(request -> host.withArray("DeviceRequests").add(deviceRequest(request)));
        putMap(host, "Sysctls", spec.sysctls());
        putNumber(host, "OomScoreAdj", spec.oomScoreAdj());
        putNumber(host, "Memory", wanted.limits().memoryBytes());
        putNumber(host, "NanoCpus", wanted.limits().nanoCpus());
        putNumber(host, "PidsLimit", wanted.limits().pids());
        spec.ulimits().forEach(limit -> host.withArray("Ulimits").add(ulimit(limit)));
        for (Mount mount : spec.mounts()) {
            String relabel = spec.selinuxRelabel().getOrDefault(mount.target(), "");
            if (!relabel.isEmpty() && hasShortForm(mount)) {
                host.withArray("Binds").add(relabelledBind(mount, relabel));
            } else if (mount.tmpfs() != null && !mount.tmpfs().flags().isEmpty()) {
                host.withObject("/Tmpfs").put(mount.target(), tmpfs(mount, mount.tmpfs()));
            } else {
                host.withArray("Mounts").add(mount(mount));
            }
        }
        LogDriver driver = wanted.logDriver();
        if (driver != null) {
            // options without a name are for the engine's default driver
            ObjectNode log = NODES.objectNode();
            putText(log, "Type", driver.name());
            putMap(log, "Config", driver.options());
            putObject(host, "LogConfig", log);
        }
        ObjectNode bindings = NODES.objectNode();
        for (NewContainer.Binding binding : wanted.ports()) {
            int published = binding.port().published();
            bindings.withArray(portKey(binding))
                    .addObject()
                    .put("HostIp", binding.address())
                    .put("HostPort", published == 0 ? "" : Integer.toString(published));
        }
        putObject(host, "PortBindings", bindings);
        return host;
    }

    private static ObjectNode device(Device device) {
        return NODES.objectNode()
                .put("PathOnHost", device.source())
                .put("PathInContainer", device.target())
                .put("CgroupPermissions", device.permissions());
    }

    private static ObjectNode deviceRequest(DeviceRequest request) {
        ObjectNode node = NODES.objectNode();
        putText(node, "Driver", request.driver());
        putNumber(node, "Count", request.count());
        putTexts(node, "DeviceIDs", request.ids());
        if (!request.capabilities().isEmpty()) {
            request.capabilities().forEach(node.putArray("Capabilities").addArray()::add);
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

    private static ObjectNode ulimit(String text) {
        int equals = text.indexOf('=');
        String[] values = text.substring(equals + 1).split(":");
        ObjectNode limit = NODES.objectNode();
        limit.put("Name", text.substring(0, Math.max(0, equals)));
        limit.put("Soft", Long.parseLong(values[0]));
        limit.put("Hard", Long.parseLong(values[values.length - 1]));
        return limit;
    }

    private static ObjectNode health(Healthcheck check) {
        ObjectNode node = NODES.objectNode();
        putTexts(node, "Test", check.test());
        putNumber(node, "Interval", check.interval().toNanos());
        putNumber(node, "Timeout", check.timeout().toNanos());
        putNumber(node, "StartPeriod", check.startPeriod().toNanos());
        putNumber(node, "StartInterval", check.startInterval().toNanos());
        putNumber(node, "Retries", check.retries());
        return node;
    }

    private static ObjectNode mount(Mount mount) {
        ObjectNode node = NODES.objectNode();
        putText(node, "Type", mount.type());
        putText(node, "Source", mount.source());
        putText(node, "Target", mount.target());
        putTrue(node, "ReadOnly", mount.readOnly());
        putText(node, "Consistency", mount.consistency());
        if (mount.type().equals("bind")) {
            ObjectNode bind = NODES.objectNode();
            putText(bind, "Propagation", mount.propagation());
            putTrue(bind, "NonRecursive", mount.nonRecursive());
            putTrue(bind, "CreateMountpoint", mount.createMountpoint());
            putObject(node, "BindOptions", bind);
        }
        if (mount.volume() != null) {
            node.set("VolumeOptions", volume(mount.volume()));
        }
        if (mount.tmpfs() != null) {
            ObjectNode tmpfs = node.putObject("TmpfsOptions");
            putNumber(tmpfs, "SizeBytes", mount.tmpfs().sizeBytes());
            putNumber(tmpfs, "Mode", mount.tmpfs().mode());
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

    private static ObjectNode volume(Mount.VolumeOptions options) {
        ObjectNode node = NODES.objectNode();
        putTrue(node, "NoCopy", options.noCopy());
        putMap(node, "Labels", options.labels());
        putText(node, "Subpath", options.subpath());
        // options without a name are for the default driver, `local`, which mounts NFS and the like
        // by them
        ObjectNode driver = NODES.objectNode();
        putText(driver, "Name", options.driver());
        putMap(driver, "Options", options.driverOptions());
        putObject(node, "DriverConfig", driver);
        return node;
    }

    private static void putText(ObjectNode node, String key, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            node.put(key, value);
        }
    }

    private static void putTrue(ObjectNode node, String key, boolean value) {
        if (value) {
            node.put(key, true);
        }
    }

    private static void putNumber(ObjectNode node, String key, long value) {
        if (value != 0) {
            node.put(key, value);
        }
    }

    private static void putTexts(ObjectNode node, String key, Collection<String> values) {
        if (!values.isEmpty()) {
            var array = node.putArray(key);
            List.copyOf(values).forEach(array::add);
        }
    }

    private static void putMap(ObjectNode node, String key, Map<String, String> values) {
        if (!values.isEmpty()) {
            ObjectNode map = node.putObject(key);
            values.forEach(map::put);
        }
    }

    private static void putObject(ObjectNode node, String key, ObjectNode value) {
        if (!value.isEmpty()) {
            node.set(key, value);
        }
    }
}
