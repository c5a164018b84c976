package belt.operations.applications.stack;

import static belt.operations.applications.stack.ServiceForm.duration;
import static belt.operations.applications.stack.StackSpec.copy;

import belt.client.JsonObject;
import belt.core.ByteSize;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The containers of a service as the API takes them.
///
/// @param form the service
record ContainerForm(ServiceForm form) {
    private static final String ALL = "ALL";

    /// Readable by all users.
    private static final long DEFAULT_MODE = 0444;

    private JsonObject service() {
        return form.service();
    }

    JsonObject spec() {
        JsonObject service = service();
        var spec =
                JsonObject.empty()
                        .put(ImageName.tagged(service.text("image")), "Image")
                        .put(StackSpec.labelled(form.stack(), service.textMap("labels")), "Labels");
        copyWords(service, "entrypoint", spec, "Command");
        copyWords(service, "command", spec, "Args");
        copy(service, "hostname", spec, "Hostname");
        copy(service, "working_dir", spec, "Dir");
        copy(service, "user", spec, "User");
        copy(service, "init", spec, "Init");
        copy(service, "stop_signal", spec, "StopSignal");
        copy(service, "tty", spec, "TTY");
        copy(service, "stdin_open", spec, "OpenStdin");
        copy(service, "read_only", spec, "ReadOnly");
        copy(service, "isolation", spec, "Isolation");
        copy(service, "oom_score_adj", spec, "OomScoreAdj");
        duration(service, "stop_grace_period", spec, "StopGracePeriod");
        copyWords(service, "dns", spec, "DNSConfig", "Nameservers");
        copyWords(service, "dns_search", spec, "DNSConfig", "Search");
        copyWords(service, "dns_opt", spec, "DNSConfig", "Options");
        if (service.has("sysctls")) {
            spec.put(service.textMap("sysctls"), "Sysctls");
        }
        environment(spec);
        hosts(spec);
        health(spec);
        capabilities(spec);
        ulimits(spec);
        put(spec, service.objects("volumes").stream().map(this::mount).toList(), "Mounts");
        put(spec, files("secrets", "Secret"), "Secrets");
        put(spec, files("configs", "Config"), "Configs");
        credentials(spec);
        return spec;
    }

    private static void put(JsonObject spec, List<?> list, String... path) {
        if (!list.isEmpty()) {
            spec.put(list, path);
        }
    }

    private static void copyWords(JsonObject from, String name, JsonObject to, String... path) {
        put(to, from.texts(name), path);
    }

    /// Sorted, so that another order in the file does not change the service.
    private void environment(JsonObject spec) {
        var env = new ArrayList<String>();
        service()
                .object("environment")
                .members()
                .forEach((name, value) -> env.add(value == null ? name : name + "=" + value));
        env.sort(Comparator.naturalOrder());
        put(spec, env, "Env");
    }

    private void hosts(JsonObject spec) {
        put(
                spec,
                service().texts("extra_hosts").stream()
                        .map(host -> host.split(":", 2))
                        .map(host -> host[1] + " " + host[0])
                        .toList(),
                "Hosts");
    }

    private void health(JsonObject spec) {
        if (!service().has("healthcheck")) {
            return;
        }
        JsonObject given = service().object("healthcheck");
        var health = JsonObject.empty();
        if (given.flag("disable")) {
            health.put(List.of("NONE"), "Test");
        } else {
            copyWords(given, "test", health, "Test");
            duration(given, "interval", health, "Interval");
            duration(given, "timeout", health, "Timeout");
            duration(given, "start_period", health, "StartPeriod");
            duration(given, "start_interval", health, "StartInterval");
            copy(given, "retries", health, "Retries");
        }
        spec.put(health, "Healthcheck");
    }

    /// `ALL` covers every other capability; an added one is not dropped.
    private void capabilities(JsonObject spec) {
        Set<String> added = capabilities("cap_add");
        Set<String> dropped = capabilities("cap_drop");
        dropped.removeAll(added);
        put(spec, List.copyOf(added), "CapabilityAdd");
        put(spec, List.copyOf(dropped), "CapabilityDrop");
    }

    private Set<String> capabilities(String key) {
        Set<String> names =
                service().texts(key).stream()
                        .map(name -> name.strip().toUpperCase(Locale.ROOT))
                        .map(name ->
                                name.equals(ALL) || name.startsWith("CAP_") ? name : "CAP_" + name)
                        .collect(Collectors.toCollection(TreeSet::new));
        return names.contains(ALL) ? new TreeSet<>(Set.of(ALL)) : names;
    }

    private void ulimits(JsonObject spec) {
        JsonObject given = service().object("ulimits");
        var limits = new ArrayList<JsonObject>();
        for (String name : new TreeSet<>(given.members().keySet())) {
            boolean both = given.has(name, "soft");
            limits.add(
                    JsonObject.empty()
                            .put(name, "Name")
                            .put(both ? given.number(name, "soft") : given.number(name), "Soft")
                            .put(both ? given.number(name, "hard") : given.number(name), "Hard"));
        }
        put(spec, limits, "Ulimits");
    }

    private JsonObject mount(JsonObject given) {
        var mount = JsonObject.empty().put(given.text("type"), "Type");
        copy(given, "target", mount, "Target");
        copy(given, "read_only", mount, "ReadOnly");
        copy(given, "consistency", mount, "Consistency");
        String source = given.text("source");
        if (!source.isEmpty()) {
            mount.put(source, "Source");
        }
        switch (given.text("type")) {
            case "volume" -> volume(given, source, mount);
            case "cluster" -> {
                mount.put(JsonObject.empty(), "ClusterOptions");
                if (!source.startsWith("group:")) {
                    mount.put(volumeName(source), "Source");
                }
            }
            case "bind", "npipe" -> {
                if (given.has("bind", "propagation")) {
                    mount.put(given.text("bind", "propagation"), "BindOptions", "Propagation");
                }
            }
            case "tmpfs" -> {
                if (given.has("tmpfs", "size")) {
                    long size = ByteSize.parse(given.text("tmpfs", "size")).bytes();
                    mount.put(size, "TmpfsOptions", "SizeBytes");
                }
                copy(given.object("tmpfs"), "mode", mount, "TmpfsOptions", "Mode");
                put(
                        mount,
                        given.texts("tmpfs", "options").stream()
                                .map(option -> List.of(option.split("=", 2)))
                                .toList(),
                        "TmpfsOptions",
                        "Options");
            }
            default -> copy(given.object("image"), "subpath", mount, "ImageOptions", "Subpath");
        }
        return mount;
    }

    private String volumeName(String source) {
        return StackSpec.named(form.stack(), source, form.compose(), "volumes");
    }

    private void volume(JsonObject given, String source, JsonObject mount) {
        if (source.isEmpty()) {
            return;
        }
        JsonObject volume =
                form.compose().section("volumes").getOrDefault(source, JsonObject.empty());
        mount.put(volumeName(source), "Source").put(JsonObject.empty(), "VolumeOptions");
        copy(given.object("volume"), "nocopy", mount, "VolumeOptions", "NoCopy");
        copy(given.object("volume"), "subpath", mount, "VolumeOptions", "Subpath");
        if (volume.flag("external")) {
            return;
        }
        mount.put(
                StackSpec.labelled(form.stack(), volume.textMap("labels")),
                "VolumeOptions",
                "Labels");
        if (volume.has("driver") || volume.has("driver_opts")) {
            var driver = JsonObject.empty();
            copy(volume, "driver", driver, "Name");
            if (volume.has("driver_opts")) {
                driver.put(volume.textMap("driver_opts"), "Options");
            }
            mount.put(driver, "VolumeOptions", "DriverConfig");
        }
    }

    /// References by name, sorted by it.
    private List<JsonObject> files(String section, String kind) {
        var files = new ArrayList<JsonObject>();
        for (JsonObject given : service().objects(section)) {
            String source = given.text("source");
            String target = given.text("target");
            files.add(
                    JsonObject.empty()
                            .put(target.isEmpty() ? source : target, "File", "Name")
                            .put(owner(given, "uid"), "File", "UID")
                            .put(owner(given, "gid"), "File", "GID")
                            .put(
                                    given.has("mode") ? given.number("mode") : DEFAULT_MODE,
                                    "File",
                                    "Mode")
                            .put(
                                    StackSpec.named(form.stack(), source, form.compose(), section),
                                    kind + "Name"));
        }
        files.sort(Comparator.comparing(file -> file.text(kind + "Name")));
        return files;
    }

    private static String owner(JsonObject file, String key) {
        return file.text(key).isEmpty() ? "0" : file.text(key);
    }

    private void credentials(JsonObject spec) {
        JsonObject given = service().object("credential_spec");
        for (String kind : List.of("config", "file", "registry")) {
            String member = kind.substring(0, 1).toUpperCase(Locale.ROOT) + kind.substring(1);
            copy(given, kind, spec, "Privileges", "CredentialSpec", member);
        }
    }
}
