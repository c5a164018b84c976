package belt.engine;

import belt.core.json.JsonObject;
import belt.model.ComposeContainer;
import belt.model.ContainerSettings;
import belt.model.Device;
import belt.model.Healthcheck;
import belt.model.PrivatePort;
import belt.model.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// Reads {@link ContainerSettings} and ports from the engine's description of a container.
///
/// @param image the description of its image
/// @param engine the answer to `GET /info`
record InspectedSettings(JsonObject container, JsonObject image, JsonObject engine) {
    /// The members of `HostConfig` that no service can have, with their Compose keys.
    private static final Map<String, String> WITHOUT_EQUIVALENT =
            Map.of(
                    "CpuShares", "cpu_shares",
                    "CpuQuota", "cpu_quota",
                    "CpusetCpus", "cpuset",
                    "CgroupParent", "cgroup_parent",
                    "UsernsMode", "userns_mode",
                    "UTSMode", "uts",
                    "OomKillDisable", "oom_kill_disable",
                    "BlkioWeight", "blkio_config");

    /// @param ignoredNetwork is not one of the project's
    List<ComposeContainer.Variable> settings(String project, String ignoredNetwork) {
        var settings = new ContainerSettings();
        addConfig(settings, container.object("Config"));
        addHostConfig(settings, container.object("HostConfig"));
        settings.networks(
                container.object("NetworkSettings", "Networks").names().stream()
                        .filter(name -> !name.equals(ignoredNetwork))
                        .toList(),
                project);
        var ofImage = new ContainerSettings();
        addConfig(ofImage, image.object("Config"));
        return settings.values().entrySet().stream()
                .map(each ->
                        ComposeContainer.Variable.of(
                                container.text("Id"),
                                each.getKey() + "=" + each.getValue(),
                                each.getValue().equals(ofImage.values().get(each.getKey()))
                                        || isEngineDefault(each.getKey(), each.getValue())))
                .toList();
    }

    /// The engine writes its own defaults into a container.
    private boolean isEngineDefault(String key, String value) {
        JsonObject host = container.object("HostConfig");
        return switch (key) {
            case "hostname" ->
                    container.text("Id").startsWith(value)
                            || host.text("NetworkMode").matches("host|container:.*");
            case "ipc" -> value.equals("private") || value.equals("shareable");
            case "runtime" -> value.equals(engine.text("DefaultRuntime"));
            default ->
                    key.startsWith("logging.")
                            && Objects.equals(
                                    host.find("LogConfig", "Type"), engine.find("LoggingDriver"));
        };
    }

    /// The part that images have too.
    private static void addConfig(ContainerSettings settings, JsonObject config) {
        settings.entrypoint(config.texts("Entrypoint"));
        settings.words("command", config.texts("Cmd"));
        settings.text("user", config.text("User"));
        settings.text("working_dir", config.text("WorkingDir"));
        settings.text("hostname", config.text("Hostname"));
        settings.text("domainname", config.text("Domainname"));
        settings.text("stop_signal", config.text("StopSignal"));
        settings.number(ContainerSettings.GRACE_PERIOD, config.number("StopTimeout"));
        settings.flag("tty", config.flag("Tty"));
        settings.flag("stdin_open", config.flag("OpenStdin"));
        settings.labels(config.textMap("Labels"));
        JsonObject check = config.object("Healthcheck");
        settings.healthcheck(
                new Healthcheck(
                        check.texts("Test"),
                        check.duration("Interval"),
                        check.duration("Timeout"),
                        check.duration("StartPeriod"),
                        Duration.ZERO,
                        check.number("Retries")));
    }

    private static void addHostConfig(ContainerSettings settings, JsonObject host) {
        settings.flag("read_only", host.flag("ReadonlyRootfs"));
        settings.flag("init", host.flag("Init"));
        settings.flag("privileged", host.flag("Privileged"));
        settings.text("pid", host.text("PidMode"));
        settings.text("ipc", host.text("IpcMode"));
        settings.text("runtime", host.text("Runtime"));
        settings.number("oom_score_adj", host.number("OomScoreAdj"));
        settings.set("group_add", host.texts("GroupAdd"));
        settings.capabilities(host.texts("CapAdd"), host.texts("CapDrop"));
        settings.securityOptions(host.texts("SecurityOpt"));
        settings.set("dns", host.texts("Dns"));
        settings.set("dns_search", host.texts("DnsSearch"));
        settings.set("dns_opt", host.texts("DnsOptions"));
        settings.set("extra_hosts", host.texts("ExtraHosts"));
        settings.entries("sysctls", host.textMap("Sysctls"));
        settings.set(
                "ulimits",
                host.objects("Ulimits").stream()
                        .map(each ->
                                "%s=%s:%s"
                                        .formatted(
                                                each.text("Name"),
                                                each.plain("Soft"),
                                                each.plain("Hard")))
                        .toList());
        settings.devices(
                host.objects("Devices").stream()
                        .map(each ->
                                new Device(
                                        each.text("PathOnHost"),
                                        each.text("PathInContainer"),
                                        each.text("CgroupPermissions")))
                        .toList());
        host.objects("DeviceRequests")
                .forEach(each -> settings.gpus(each.number("Count"), each.texts("DeviceIDs")));
        settings.sharedMemory(host.number("ShmSize"));
        host.textMap("Tmpfs").keySet().forEach(target -> settings.tmpfs(target, 0));
        host.objects("Mounts").stream()
                .filter(mount -> mount.text("Type").equals("tmpfs"))
                .forEach(mount ->
                        settings.tmpfs(
                                mount.text("Target"), mount.number("TmpfsOptions", "SizeBytes")));
        settings.number("mem_limit", host.number("Memory"));
        settings.number("cpus", host.number("NanoCpus"));
        settings.number("pids_limit", Math.max(0, host.number("PidsLimit")));
        settings.number("mem_reservation", host.number("MemoryReservation"));
        settings.text("logging.driver", host.text("LogConfig", "Type"));
        settings.entries("logging.options", host.textMap("LogConfig", "Config"));
        settings.flag("network_mode", host.text("NetworkMode").startsWith("container:"));
        settings.text(
                ContainerSettings.RESTART,
                switch (host.text("RestartPolicy", "Name")) {
                    case "always", "unless-stopped" -> "always";
                    case "on-failure" -> "on-failure";
                    default -> "no";
                });
        WITHOUT_EQUIVALENT.forEach(
                (member, key) -> settings.flag(key, !host.plain(member).matches("|0|false")));
    }

    /// Omits the bindings that a running container did not get, as on an internal network.
    List<ComposeContainer.Port> ports() {
        var ports = new ArrayList<ComposeContainer.Port>();
        JsonObject bindings = container.object("HostConfig", "PortBindings");
        for (String port : bindings.names()) {
            if (container.text("State", "Status").equals("running")
                    && container.list("NetworkSettings", "Ports", port).isEmpty()) {
                continue;
            }
            String[] target = (port + "/tcp").split("/", -1);
            for (JsonObject binding : bindings.objects(port)) {
                // of a range, the first port
                String published = binding.text("HostPort").replaceFirst("-.*", "");
                ports.add(
                        new ComposeContainer.Port(
                                PrivatePort.parseAddress(binding.text("HostIp")).orElse(""),
                                published.isEmpty() ? 0 : Integer.parseInt(published),
                                Integer.parseInt(target[0]),
                                Protocol.valueOf(target[1].toUpperCase(Locale.ROOT))));
            }
        }
        return ports.stream().distinct().toList();
    }
}
