package belt.spec.json;

import belt.core.json.JsonObject;
import belt.model.ContainerSpec;
import belt.model.FileReference;
import belt.model.Healthcheck;
import belt.model.Mount;
import belt.model.Privileges;
import belt.model.ProjectMount;
import belt.model.Shipment;
import belt.spec.ApiError;
import belt.spec.Rpc;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads and writes a `ContainerSpec`.
final class ContainerSpecJson {

    private static final Set<String> MOUNT_TYPES =
            Set.of("bind", "volume", "tmpfs", "npipe", "cluster", "image");

    private ContainerSpecJson() {}

    static ContainerSpec read(JsonObject spec) {
        return new ContainerSpec(
                spec.text("Image"),
                spec.textMap("Labels"),
                spec.texts("Command"),
                spec.texts("Args"),
                spec.text("Hostname"),
                spec.texts("Env"),
                spec.text("Dir"),
                spec.text("User"),
                spec.texts("Groups"),
                spec.flag("TTY"),
                spec.flag("OpenStdin"),
                spec.flag("ReadOnly"),
                spec.text("StopSignal"),
                spec.durationIfAny("StopGracePeriod"),
                spec.flagIfAny("Init"),
                spec.texts("Hosts"),
                spec.objects("Mounts").stream().map(ContainerSpecJson::mount).toList(),
                files(spec.objects("Secrets"), "Secret"),
                files(spec.objects("Configs"), "Config"),
                health(spec.objectIfAny("Healthcheck")),
                dns(spec.object("DNSConfig")),
                spec.textMap("Sysctls"),
                spec.texts("CapabilityAdd"),
                spec.texts("CapabilityDrop"),
                spec.objects("Ulimits").stream().map(ContainerSpecJson::ulimit).toList(),
                isolation(spec.text("Isolation")),
                spec.number("OomScoreAdj"),
                PrivilegesJson.read(spec.object("Privileges")),
                spec.text("Domainname"),
                spec.flag("Privileged"),
                spec.text("PidMode"),
                spec.text("IpcMode"),
                spec.objects("Devices").stream().map(DeviceJson::readDevice).toList(),
                spec.objects("DeviceRequests").stream().map(DeviceJson::readDeviceRequest).toList(),
                spec.text("OciRuntime"),
                spec.textMap("SelinuxRelabel"),
                spec.objects("ProjectMounts").stream()
                        .map(ContainerSpecJson::projectMount)
                        .toList(),
                spec.objects("PrivatePorts").stream().map(PrivatePortJson::read).toList(),
                spec.texts("TaskOptions"),
                spec.texts("ImageVolumes"),
                spec.flag("InheritedPorts"),
                spec.text("NetworkService"));
    }

    private static Mount mount(JsonObject mount) {
        String type = mount.text("Type").isEmpty() ? "bind" : mount.text("Type");
        if (!MOUNT_TYPES.contains(type)) {
            GoJson.rejectRequest(mount, ApiError.badRequest("invalid MountType: \"" + type + "\""));
        }
        if (type.equals("cluster") || type.equals("image")) {
            GoJson.rejectRequest(
                    mount,
                    Rpc.unimplemented(
                            "ContainerSpec: mounts of type " + type + " are not supported"));
        }
        JsonObject bind = mount.object("BindOptions");
        return new Mount(
                type,
                mount.text("Source"),
                mount.text("Target"),
                mount.flag("ReadOnly"),
                mount.text("Consistency"),
                bind.text("Propagation"),
                bind.flag("NonRecursive"),
                bind.flag("CreateMountpoint"),
                volume(mount.objectIfAny("VolumeOptions")),
                tmpfs(mount.objectIfAny("TmpfsOptions")));
    }

    private static Mount.@Nullable VolumeOptions volume(@Nullable JsonObject options) {
        return options == null
                ? null
                : new Mount.VolumeOptions(
                        options.flag("NoCopy"),
                        options.textMap("Labels"),
                        options.object("DriverConfig").text("Name"),
                        options.object("DriverConfig").textMap("Options"),
                        options.text("Subpath"));
    }

    private static Mount.@Nullable TmpfsOptions tmpfs(@Nullable JsonObject options) {
        return options == null
                ? null
                : new Mount.TmpfsOptions(
                        options.number("SizeBytes"),
                        options.number("Mode"),
                        options.textLists("Options").stream()
                                .map(words -> String.join("=", words))
                                .toList());
    }

    private static List<FileReference> files(List<JsonObject> references, String kind) {
        return references.stream()
                .map(each -> {
                    if (each.has("Runtime")) {
                        GoJson.rejectRequest(
                                each,
                                Rpc.unimplemented(
                                        "ContainerSpec: "
                                                + each.text(kind + "Name")
                                                + " is for a credential spec, which is not supported"));
                    }
                    JsonObject file = each.object("File");
                    return new FileReference(
                            each.text(kind + "ID"),
                            each.text(kind + "Name"),
                            file.text("Name"),
                            file.text("UID"),
                            file.text("GID"),
                            file.number("Mode"));
                })
                .toList();
    }

    private static @Nullable Healthcheck health(@Nullable JsonObject check) {
        return check == null
                ? null
                : new Healthcheck(
                        check.texts("Test"),
                        check.duration("Interval"),
                        check.duration("Timeout"),
                        check.duration("StartPeriod"),
                        check.duration("StartInterval"),
                        check.number("Retries"));
    }

    private static ContainerSpec.Dns dns(JsonObject dns) {
        return new ContainerSpec.Dns(
                dns.texts("Nameservers"), dns.texts("Search"), dns.texts("Options"));
    }

    private static String ulimit(JsonObject ulimit) {
        return ulimit.text("Name") + "=" + ulimit.number("Soft") + ":" + ulimit.number("Hard");
    }

    /// Responses always contain `default`; a client that sends one back has not changed anything.
    private static String isolation(String text) {
        return text.equals("default") ? "" : text;
    }

    static void write(JsonWriter out, ContainerSpec spec, boolean marked) {
        out.object(
                "ContainerSpec",
                o -> {
                    process(o, spec);
                    surroundings(o, spec);
                    o.flagIfTrue(EchoMarkers.MEMBER, marked);
                });
    }

    private static void process(JsonWriter o, ContainerSpec spec) {
        o.textIfAny("Image", spec.image());
        o.textsIfAny("Labels", spec.labels());
        o.textsIfAny("Command", spec.command());
        o.textsIfAny("Args", spec.args());
        o.textIfAny("Hostname", spec.hostname());
        o.textsIfAny("Env", spec.env());
        o.textIfAny("Dir", spec.dir());
        o.textIfAny("User", spec.user());
        o.textsIfAny("Groups", spec.groups());
        if (spec.init() != null) {
            o.flag("Init", spec.init());
        }
        o.textIfAny("StopSignal", spec.stopSignal());
        o.flagIfTrue("TTY", spec.tty());
        o.flagIfTrue("OpenStdin", spec.openStdin());
        o.flagIfTrue("ReadOnly", spec.readOnly());
    }

    private static void surroundings(JsonWriter o, ContainerSpec spec) {
        o.arrayIfAny("Mounts", spec.mounts(), ContainerSpecJson::mount);
        o.arrayIfAny("ProjectMounts", spec.projectMounts(), ContainerSpecJson::projectMount);
        o.durationIfAny("StopGracePeriod", spec.stopGracePeriod());
        health(o, spec.healthcheck());
        o.textsIfAny("Hosts", spec.hosts());
        o.arrayIfAny("PrivatePorts", spec.privatePorts(), PrivatePortJson::write);
        o.object(
                "DNSConfig",
                dns -> {
                    dns.textsIfAny("Nameservers", spec.dns().nameservers());
                    dns.textsIfAny("Search", spec.dns().search());
                    dns.textsIfAny("Options", spec.dns().options());
                });
        o.arrayIfAny("Secrets", spec.secrets(), (w, file) -> file(w, file, "Secret"));
        o.arrayIfAny("Configs", spec.configs(), (w, file) -> file(w, file, "Config"));
        o.text("Isolation", spec.isolation().isEmpty() ? "default" : spec.isolation());
        o.textsIfAny("Sysctls", spec.sysctls());
        o.textsIfAny("CapabilityAdd", spec.capabilityAdd());
        o.textsIfAny("CapabilityDrop", spec.capabilityDrop());
        o.arrayIfAny("Ulimits", spec.ulimits(), ContainerSpecJson::ulimit);
        o.numberIfAny("OomScoreAdj", spec.oomScoreAdj());
        if (!spec.privileges().equals(Privileges.NONE)) {
            o.object("Privileges", each -> PrivilegesJson.members(each, spec.privileges()));
        }
        o.textIfAny("Domainname", spec.domainname());
        o.flagIfTrue("Privileged", spec.privileged());
        o.textIfAny("PidMode", spec.pidMode());
        o.textIfAny("IpcMode", spec.ipcMode());
        o.arrayIfAny("Devices", spec.devices(), DeviceJson::writeDevice);
        o.arrayIfAny("DeviceRequests", spec.deviceRequests(), DeviceJson::writeDeviceRequest);
        o.textIfAny("OciRuntime", spec.ociRuntime());
        o.textsIfAny("SelinuxRelabel", spec.selinuxRelabel());
        o.textsIfAny("TaskOptions", spec.taskOptions());
        o.textsIfAny("ImageVolumes", spec.imageVolumes());
        o.flagIfTrue("InheritedPorts", spec.inheritedPorts());
        o.textIfAny("NetworkService", spec.networkService());
    }

    private static void mount(JsonWriter out, Mount mount) {
        out.object(o -> {
            o.text("Type", mount.type());
            o.textIfAny("Source", mount.source());
            o.textIfAny("Target", mount.target());
            o.flagIfTrue("ReadOnly", mount.readOnly());
            o.textIfAny("Consistency", mount.consistency());
            bind(o, mount);
            volume(o, mount.volume());
            tmpfs(o, mount.tmpfs());
        });
    }

    private static ProjectMount projectMount(JsonObject files) {
        return new ProjectMount(
                files.text("Source"),
                files.text("Image"),
                files.flag("SeedOnly"),
                files.text("Origin"),
                files.texts("DataPaths"),
                files.texts("FilePaths"),
                files.has("Shipment") ? shipment(files.object("Shipment")) : null);
    }

    private static Shipment shipment(JsonObject shipment) {
        return new Shipment(
                shipment.text("ID"),
                shipment.text("Project"),
                shipment.text("Checkout"),
                shipment.number("Sequence"),
                shipment.texts("Untracked"));
    }

    private static void projectMount(JsonWriter out, ProjectMount files) {
        out.object(o -> {
            o.text("Source", files.source());
            o.textIfAny("Image", files.image());
            o.flagIfTrue("SeedOnly", files.seedOnly());
            o.textIfAny("Origin", files.origin());
            o.textsIfAny("DataPaths", files.dataPaths());
            o.textsIfAny("FilePaths", files.filePaths());
            Shipment shipment = files.shipment();
            if (shipment != null) {
                o.object(
                        "Shipment",
                        members -> {
                            members.text("ID", shipment.id());
                            members.text("Project", shipment.project());
                            members.text("Checkout", shipment.checkout());
                            members.number("Sequence", shipment.sequence());
                            members.textsIfAny("Untracked", shipment.untracked());
                        });
            }
        });
    }

    private static void bind(JsonWriter o, Mount mount) {
        if (!mount.propagation().isEmpty() || mount.nonRecursive() || mount.createMountpoint()) {
            o.object(
                    "BindOptions",
                    bind -> {
                        bind.textIfAny("Propagation", mount.propagation());
                        bind.flagIfTrue("NonRecursive", mount.nonRecursive());
                        bind.flagIfTrue("CreateMountpoint", mount.createMountpoint());
                    });
        }
    }

    private static void volume(JsonWriter o, Mount.@Nullable VolumeOptions options) {
        if (options == null) {
            return;
        }
        o.object(
                "VolumeOptions",
                volume -> {
                    volume.flagIfTrue("NoCopy", options.noCopy());
                    volume.textsIfAny("Labels", options.labels());
                    volume.textIfAny("Subpath", options.subpath());
                    if (!options.driver().isEmpty() || !options.driverOptions().isEmpty()) {
                        volume.object(
                                "DriverConfig",
                                driver -> {
                                    driver.textIfAny("Name", options.driver());
                                    driver.textsIfAny("Options", options.driverOptions());
                                });
                    }
                });
    }

    private static void tmpfs(JsonWriter o, Mount.@Nullable TmpfsOptions options) {
        if (options != null) {
            o.object(
                    "TmpfsOptions",
                    tmpfs -> {
                        tmpfs.numberIfAny("SizeBytes", options.sizeBytes());
                        tmpfs.numberIfAny("Mode", options.mode());
                        tmpfs.arrayIfAny(
                                "Options",
                                options.flags(),
                                (w, flag) ->
                                        w.array(List.of(flag.split("=", 2)), JsonWriter::value));
                    });
        }
    }

    private static void health(JsonWriter o, @Nullable Healthcheck check) {
        if (check == null) {
            return;
        }
        o.object(
                "Healthcheck",
                health -> {
                    health.textsIfAny("Test", check.test());
                    duration(health, "Interval", check.interval());
                    duration(health, "Timeout", check.timeout());
                    duration(health, "StartPeriod", check.startPeriod());
                    duration(health, "StartInterval", check.startInterval());
                    health.numberIfAny("Retries", check.retries());
                });
    }

    private static void duration(JsonWriter out, String name, Duration value) {
        out.numberIfAny(name, value.toNanos());
    }

    private static void file(JsonWriter out, FileReference file, String kind) {
        out.object(o -> {
            o.object(
                    "File",
                    f -> {
                        f.text("Name", file.target());
                        f.text("UID", file.uid());
                        f.text("GID", file.gid());
                        f.number("Mode", file.mode());
                    });
            o.text(kind + "ID", file.id());
            o.text(kind + "Name", file.name());
        });
    }

    private static void ulimit(JsonWriter out, String ulimit) {
        int equals = ulimit.indexOf('=');
        int colon = ulimit.indexOf(':', equals + 1);
        out.object(o -> {
            o.textIfAny("Name", ulimit.substring(0, equals));
            o.numberIfAny("Hard", Long.parseLong(ulimit.substring(colon + 1)));
            o.numberIfAny("Soft", Long.parseLong(ulimit.substring(equals + 1, colon)));
        });
    }
}
