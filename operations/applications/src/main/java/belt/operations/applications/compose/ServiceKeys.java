package belt.operations.applications.compose;

import static java.util.Map.entry;

import belt.core.Constraint;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// What may stand below a service.
final class ServiceKeys {
    private static final Set<String> TESTS = Set.of("CMD", "CMD-SHELL", "NONE");

    private static final Pattern IMAGE =
            Pattern.compile(
                    "([a-zA-Z0-9.-]+(:[0-9]+)?/)?[a-z0-9]+([._/-]+[a-z0-9]+)*(:[\\w][\\w.-]*)?(@[a-z0-9]+:[0-9a-f]+)?");

    private static final Shape ROLLING =
            Shape.keys(
                    Map.of(
                            "parallelism",
                            Shape.COUNT,
                            "delay",
                            Shape.DURATION,
                            "failure_action",
                            Shape.oneOf("pause", "continue", "rollback"),
                            "monitor",
                            Shape.DURATION,
                            "max_failure_ratio",
                            Shape.FRACTION,
                            "order",
                            Shape.oneOf("stop-first", "start-first")));

    private static final Shape RESTART =
            Shape.keys(
                    Map.of(
                            "condition",
                            ServiceKeys::restartCondition,
                            "delay",
                            Shape.DURATION,
                            "max_attempts",
                            Shape.COUNT,
                            "window",
                            Shape.DURATION));

    private static final Shape GENERIC =
            Shape.keys(
                    Map.of(
                            "discrete_resource_spec",
                            Shape.keys(Map.of("kind", Shape.TEXT, "value", Shape.NUMBER))));

    private static final Shape RESOURCES =
            Shape.keys(
                    Map.of(
                            "limits",
                            Shape.keys(
                                    Map.of(
                                            "cpus",
                                            Shape.CPUS,
                                            "memory",
                                            Shape.SIZE,
                                            "pids",
                                            Shape.NUMBER)),
                            "reservations",
                            Shape.keys(
                                    Map.of(
                                            "cpus",
                                            Shape.CPUS,
                                            "memory",
                                            Shape.SIZE,
                                            "generic_resources",
                                            Shape.list(GENERIC),
                                            "devices",
                                            ComposeOnlyKeys.deferred(DeviceKeys.REQUESTS)))));

    private static final Shape PLACEMENT =
            Shape.keys(
                    Map.of(
                            "constraints",
                            Shape.list(part -> part.read(Constraint::check)),
                            "preferences",
                            Shape.list(Shape.keys(Map.of("spread", Shape.TEXT))),
                            "max_replicas_per_node",
                            Shape.COUNT));

    private static final Shape DEPLOY =
            Shape.keys(
                    Map.of(
                            "mode",
                            Shape.oneOf("replicated", "global", "replicated-job", "global-job"),
                            "replicas",
                            Shape.COUNT,
                            "labels",
                            Shape.LABELS,
                            "endpoint_mode",
                            Shape.oneOf("vip", "dnsrr"),
                            "update_config",
                            ROLLING,
                            "rollback_config",
                            ROLLING,
                            "restart_policy",
                            RESTART,
                            "placement",
                            PLACEMENT,
                            "resources",
                            RESOURCES));

    private static final Shape HEALTH =
            Shape.keys(
                    Map.of(
                            "test",
                            ServiceKeys::test,
                            "interval",
                            Shape.DURATION,
                            "timeout",
                            Shape.DURATION,
                            "start_period",
                            Shape.DURATION,
                            "start_interval",
                            Shape.DURATION,
                            "retries",
                            part -> (long) (double) (Double) Shape.FRACTION.read(part),
                            "disable",
                            Shape.FLAG));

    private static final Shape NETWORK =
            Shape.keys(
                    Map.of(
                            "aliases",
                            Shape.TEXTS,
                            "driver_opts",
                            Shape.LABELS,
                            "ipv4_address",
                            ComposeOnlyKeys.deferred(Shape.TEXT),
                            "ipv6_address",
                            ComposeOnlyKeys.deferred(Shape.TEXT),
                            "link_local_ips",
                            Shape.IGNORED,
                            "mac_address",
                            Shape.IGNORED,
                            "interface_name",
                            Shape.IGNORED,
                            "priority",
                            Shape.IGNORED,
                            "gw_priority",
                            Shape.IGNORED));

    private static final Shape FILE =
            Shape.keys(
                    Map.of(
                            "source",
                            Shape.TEXT,
                            "target",
                            Shape.TEXT,
                            "uid",
                            Shape.TEXT,
                            "gid",
                            Shape.TEXT,
                            "mode",
                            Shape.RIGHTS));

    private static final Shape ENV_FILE =
            Shape.keys(
                    Map.of(
                            "path",
                            Shape.TEXT,
                            "required",
                            Shape.FLAG,
                            "format",
                            Shape.oneOf("raw")));

    static final Map<String, Shape> USED =
            Map.ofEntries(
                    entry("image", ServiceKeys::image),
                    entry("command", Shape.WORDS),
                    entry("entrypoint", Shape.WORDS),
                    entry("environment", Shape.VARIABLES),
                    entry("env_file", part -> files(part, "path", ENV_FILE)),
                    entry("labels", Shape.LABELS),
                    entry("hostname", Shape.TEXT),
                    entry("user", Shape.TEXT),
                    entry("working_dir", Shape.TEXT),
                    entry("init", Shape.FLAG),
                    entry("tty", Shape.FLAG),
                    entry("stdin_open", Shape.FLAG),
                    entry("read_only", Shape.FLAG),
                    entry("isolation", Shape.oneOf("default", "process", "hyperv")),
                    entry("stop_signal", Shape.TEXT),
                    entry("stop_grace_period", Shape.DURATION),
                    entry("restart", ServiceKeys::restart),
                    entry("healthcheck", HEALTH),
                    entry("ports", PortShape::read),
                    entry("volumes", Shape.list(MountShape::read)),
                    entry("secrets", part -> files(part, "source", FILE)),
                    entry("configs", part -> files(part, "source", FILE)),
                    entry("networks", ServiceKeys::networks),
                    entry("dns", Shape.TEXTS),
                    entry("dns_search", Shape.TEXTS),
                    entry("dns_opt", Shape.TEXTS),
                    entry("tmpfs", Shape.list(MemoryMounts::read)),
                    entry("shm_size", Shape.SIZE),
                    entry("extra_hosts", ServiceKeys::hosts),
                    entry(
                            "logging",
                            Shape.keys(Map.of("driver", Shape.TEXT, "options", Shape.LABELS))),
                    entry("sysctls", Shape.LABELS),
                    entry("ulimits", Shape.named(ServiceKeys::ulimit)),
                    entry("cap_add", Shape.TEXTS),
                    entry("cap_drop", Shape.TEXTS),
                    entry("oom_score_adj", Shape.NUMBER),
                    entry(
                            "credential_spec",
                            Shape.keys(
                                    Map.of(
                                            "config",
                                            Shape.TEXT,
                                            "file",
                                            Shape.TEXT,
                                            "registry",
                                            Shape.TEXT))),
                    entry("deploy", DEPLOY),
                    entry(ExtensionKeys.KEY, ExtensionReader.shape(ExtensionKeys.SERVICE)),
                    entry("profiles", Shape.TEXTS),
                    entry("scale", Shape.COUNT),
                    entry("cpus", Shape.CPUS),
                    entry("mem_limit", Shape.SIZE),
                    entry("mem_reservation", Shape.SIZE),
                    entry("pids_limit", Shape.NUMBER));

    /// Keys that are ignored with a notice, unless {@link BuildKeys} reads them.
    private static final List<String> IGNORED =
            List.of(
                    """
                    annotations attach blkio_config build cgroup cgroup_parent cgroupns_mode cpu_rt_period cpu_rt_runtime develop
                    label_file mac_address mem_swappiness no_new_privileges oom_kill_disable pre_stop pull_policy pull_refresh_after
                    platform storage_opt userns_mode uts
                    """
                            .strip()
                            .split("\\s+"));

    static final Shape ALL = Shape.keys(all());

    private ServiceKeys() {}

    /// Docker Compose also accepts the values of `restart` here.
    private static Object restartCondition(YamlNode part) {
        return switch (part.text()) {
            case "always", "unless-stopped" -> "any";
            case "no" -> "none";
            default -> Shape.oneOf("none", "on-failure", "any").read(part);
        };
    }

    private static Map<String, Shape> all() {
        var all = new HashMap<>(USED);
        all.put("extends", _ -> Map.of()); // read by LayerReader
        all.put(DependsOn.KEY, DependsOn::read);
        IGNORED.forEach(key -> all.put(key, Shape.IGNORED));
        all.putAll(ComposeOnlyKeys.shapes());
        all.putAll(KeySupport.shapes());
        return all;
    }

    /// As registries and engines read names; only what stands in front of the first slash may have capital letters.
    private static Object image(YamlNode part) {
        return part.read(text -> {
            if (text.endsWith(":")) {
                throw new IllegalArgumentException("the tag is empty; check for an unset variable");
            }
            if (!text.isEmpty() && !IMAGE.matcher(text).matches()) {
                throw new IllegalArgumentException(
                        "expected a lowercase image name, such as registry.example/shop/web:1.2");
            }
            return text;
        });
    }

    /// A text runs in a shell; the first word of a list says how the rest is run.
    private static Object test(YamlNode part) {
        if (!part.isList()) {
            return List.of("CMD-SHELL", part.text());
        }
        List<YamlNode> words = part.elements();
        if (!words.isEmpty() && !TESTS.contains(words.getFirst().text())) {
            throw words.getFirst()
                    .bad(
                            YamlProblem.BAD_VALUE,
                            "test must start with CMD, CMD-SHELL or NONE, as in [CMD, "
                                    + words.getFirst().text()
                                    + ", …]");
        }
        return Shape.TEXTS.read(part);
    }

    private static Object restart(YamlNode part) {
        return part.read(text -> {
            if (!text.matches("no|false|always|unless-stopped|on-failure(:[0-9]{1,9})?")) {
                throw new IllegalArgumentException(
                        "expected one of no, always, unless-stopped, on-failure, on-failure:3");
            }
            return text.equals("false") ? "no" : text; // `no` as older YAML reads it
        });
    }

    /// Files by their name or path alone, or with more keys.
    private static Object files(YamlNode part, String main, Shape shape) {
        var files = new ArrayList<Object>();
        List<YamlNode> elements = part.isMapping() ? List.of(part) : part.elements();
        for (YamlNode each : elements) {
            Map<?, ?> file =
                    each.isMapping() ? (Map<?, ?>) shape.read(each) : Map.of(main, each.text());
            if (!file.containsKey(main)) {
                throw each.bad(YamlProblem.MISSING_KEY, "the key " + main + " is missing");
            }
            files.add(file);
        }
        return files;
    }

    private static Object networks(YamlNode part) {
        if (part.isMapping()) {
            return Shape.named(NETWORK).read(part);
        }
        var networks = new LinkedHashMap<String, Object>();
        part.elements().forEach(each -> networks.put(each.text(), Map.of()));
        return networks;
    }

    /// `name:address` each; an IPv6 address may be in brackets.
    static Object hosts(YamlNode part) {
        var hosts = new ArrayList<Object>();
        if (part.isMapping()) {
            new TreeMap<>(part.entries(List.of()))
                    .forEach((name, address) ->
                            address.elements().forEach(each -> hosts.add(host(name, each.text()))));
            return hosts;
        }
        for (YamlNode each : part.elements()) {
            hosts.add(
                    each.read(text -> {
                        int at = text.contains("=") ? text.indexOf('=') : text.indexOf(':');
                        if (at < 1 || at == text.length() - 1) {
                            throw new IllegalArgumentException("expected NAME:ADDRESS");
                        }
                        return host(text.substring(0, at), text.substring(at + 1));
                    }));
        }
        return hosts;
    }

    private static String host(String name, String address) {
        return name + ":" + address.replaceFirst("^\\[(.*)]$", "$1");
    }

    private static Object ulimit(YamlNode part) {
        if (!part.isMapping()) {
            return Shape.NUMBER.read(part);
        }
        var limit =
                (Map<?, ?>)
                        Shape.keys(Map.of("soft", Shape.NUMBER, "hard", Shape.NUMBER)).read(part);
        if (limit.size() < 2) {
            throw part.bad(YamlProblem.MISSING_KEY, "a limit must have the keys soft and hard");
        }
        return limit;
    }
}
