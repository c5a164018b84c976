package belt.operations.applications.compose;

import belt.operations.applications.compose.YamlStyles.Plain;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/// Draws a service: every key of the specification, in each of its forms.
final class ServiceGenerator {
    private final Dice dice;
    private final ComposeValues values;
    private final Map<String, List<String>> defined;
    private final Map<String, Supplier<Object>> keys = new HashMap<>();

    /// @param defined section → the names in it
    ServiceGenerator(ComposeValues values, Map<String, List<String>> defined) {
        this.dice = values.dice();
        this.values = values;
        this.defined = defined;
        container();
        surroundings();
        keys.put("deploy", this::deploy);
        if (!values.classic()) {
            onlyCompose();
        }
    }

    Map<String, Object> draw() {
        Map<String, Object> service = dice.some(dice.of(List.of(5, 15, 30)), keys);
        if (dice.chance(25)) {
            service.putAll(ignored());
        }
        return service;
    }

    private void container() {
        keys.put("command", values::command);
        keys.put("entrypoint", values::command);
        keys.put("environment", values::pairs);
        keys.put("labels", values::pairs);
        keys.put("sysctls", values::pairs);
        keys.put("env_file", () -> values.oneOrList(() -> dice.word("one.env ./two.env")));
        List.of("hostname", "user", "working_dir").forEach(key -> keys.put(key, values::text));
        List.of("init", "tty", "stdin_open", "read_only")
                .forEach(key -> keys.put(key, values::flag));
        keys.put("isolation", () -> values.word("default process"));
        keys.put("stop_signal", () -> values.word("SIGTERM HUP"));
        keys.put("stop_grace_period", values::duration);
        keys.put("restart", () -> values.word("no always unless-stopped on-failure on-failure:3"));

        List.of("cap_add", "cap_drop")
                .forEach(key ->
                        keys.put(
                                key,
                                () ->
                                        dice.list(
                                                3,
                                                () ->
                                                        dice.word(
                                                                "ALL all NET_ADMIN CAP_CHOWN chown"))));
        keys.put(
                "ulimits",
                () ->
                        values.named(
                                () -> dice.word("nofile nproc ports"),
                                () ->
                                        dice.chance(50)
                                                ? values.typed("1024 -1")
                                                : pair(
                                                        "soft",
                                                        values.typed("10 -1"),
                                                        "hard",
                                                        values.typed("20 -1"))));
        keys.put(
                "healthcheck",
                () ->
                        dice.some(
                                40,
                                Map.of(
                                        "test",
                                        () ->
                                                dice.chance(40)
                                                        ? values.text()
                                                        : dice.of(
                                                                List.of(
                                                                        List.of("NONE"),
                                                                        List.of(
                                                                                "CMD",
                                                                                values.text()),
                                                                        List.of(
                                                                                "CMD-SHELL",
                                                                                values.text()))),
                                        "interval",
                                        values::duration,
                                        "timeout",
                                        values::duration,
                                        "start_period",
                                        values::duration,
                                        "start_interval",
                                        values::duration,
                                        "retries",
                                        () -> values.typed("0 3"),
                                        "disable",
                                        () ->
                                                dice.chance(70)
                                                        ? new Plain("false")
                                                        : values.flag())));
        keys.put(
                "logging",
                () ->
                        dice.some(
                                70,
                                Map.of(
                                        "driver",
                                        () -> values.word("json-file syslog"),
                                        "options",
                                        values::options)));
    }

    private void surroundings() {
        keys.put("ports", () -> dice.list(3, this::port));
        keys.put("volumes", () -> dice.list(3, this::mount));
        keys.put("secrets", () -> dice.list(2, () -> file("secrets")));
        keys.put("configs", () -> dice.list(2, () -> file("configs")));
        keys.put(
                "networks",
                () ->
                        dice.chance(40)
                                ? dice.list(2, () -> name("networks"))
                                : values.named(
                                        () -> name("networks"),
                                        () ->
                                                dice.chance(40)
                                                        ? ComposeValues.NULL
                                                        : dice.some(
                                                                40,
                                                                Map.of(
                                                                        "aliases",
                                                                        () ->
                                                                                dice.list(
                                                                                        2,
                                                                                        () ->
                                                                                                dice
                                                                                                        .word(
                                                                                                                ComposeValues
                                                                                                                        .NAMES)),
                                                                        "driver_opts",
                                                                        values::options,
                                                                        "ipv4_address",
                                                                        () -> "10.9.0.5"))));
        keys.put("dns", () -> values.oneOrList(() -> dice.word("10.0.0.1 10.0.0.2")));
        keys.put("dns_search", () -> values.oneOrList(() -> dice.word("a.example b.example")));
        keys.put(
                "extra_hosts",
                () ->
                        dice.chance(50)
                                ? dice.list(
                                        3,
                                        () ->
                                                dice.word("db ports")
                                                        + dice.word(": =")
                                                        + dice.word(
                                                                "10.0.0.1 ::1 [::1] host-gateway"))
                                : values.named(
                                        () -> dice.word("db ports"),
                                        () ->
                                                values.classic()
                                                        ? dice.word("10.0.0.1 ::1")
                                                        : values.oneOrList(() ->
                                                                dice.word(
                                                                        "10.0.0.1 ::1 [fd00::2]"))));
    }

    private void onlyCompose() {
        keys.put(
                "tmpfs",
                () ->
                        values.oneOrList(
                                () -> dice.word("/run /t:size=1m /v:mode=1770,exec /u:ro,uid=5")));
        keys.put("shm_size", () -> dice.chance(70) ? values.size() : new Plain("1048576"));
        keys.put("dns_opt", () -> dice.list(2, () -> dice.word("ndots:2 rotate")));
        keys.put(
                "env_file",
                () ->
                        values.oneOrList(() -> "one.env") instanceof List<?>
                                ? dice.list(
                                        2,
                                        () ->
                                                dice.of(
                                                        List.of(
                                                                "one.env",
                                                                pair(
                                                                        "path", "two.env", "format",
                                                                        "raw"),
                                                                pair(
                                                                        "path",
                                                                        dice.word(
                                                                                "two.env none.env"),
                                                                        "required",
                                                                        new Plain("false")))))
                                : "two.env");
        keys.put("oom_score_adj", () -> new Plain(dice.word("0 -500 1000")));
        keys.put("mem_limit", () -> "64m");
        keys.put("cpus", () -> values.typed("0.5"));
        keys.put("pids_limit", () -> values.typed("100"));
        keys.put("x-note", values::text);
    }

    private Map<String, Object> ignored() {
        Map<String, Object> classic =
                Map.of(
                        "build",
                        ".",
                        "container_name",
                        "c1",
                        "privileged",
                        new Plain("true"),
                        "expose",
                        List.of("80"),
                        "security_opt",
                        List.of("a=b"),
                        "domainname",
                        "d",
                        "pid",
                        "host",
                        "cgroup_parent",
                        "p",
                        "userns_mode",
                        "host",
                        "devices",
                        List.of("/dev/a:/dev/a"));
        Map<String, Object> newer =
                Map.of(
                        "pull_policy",
                        "always",
                        "platform",
                        "linux/amd64",
                        "annotations",
                        Map.of("a", "b"),
                        "mem_swappiness",
                        new Plain("1"),
                        "use_api_socket",
                        new Plain("true"),
                        "post_start",
                        List.of(Map.of("command", "x")),
                        "group_add",
                        List.of("a"),
                        "cpu_rt_period",
                        new Plain("10"),
                        "runtime",
                        "runc",
                        "pull_refresh_after",
                        "1h");
        Map<String, Object> from = values.classic() || dice.chance(50) ? classic : newer;
        String key = dice.of(from.keySet().stream().sorted().toList());
        return Map.of(key, from.get(key));
    }

    private Object deploy() {
        Supplier<Object> rolling =
                () ->
                        dice.some(
                                35,
                                Map.of(
                                        "parallelism",
                                        () -> values.typed("0 2"),
                                        "delay",
                                        values::duration,
                                        "monitor",
                                        values::duration,
                                        "failure_action",
                                        () -> values.word("pause continue"),
                                        "max_failure_ratio",
                                        () -> values.typed("0 0.3 1"),
                                        "order",
                                        () -> values.word("stop-first start-first")));
        Supplier<Object> cpus =
                () -> values.classic() ? values.word("0.5 2 0.1") : values.typed("0.5 2 0.1");
        Map<String, Object> deploy =
                dice.some(
                        30,
                        Map.of(
                                "labels",
                                values::pairs,
                                "endpoint_mode",
                                () -> values.word("vip dnsrr"),
                                "update_config",
                                rolling,
                                "rollback_config",
                                rolling,
                                "restart_policy",
                                () ->
                                        dice.some(
                                                50,
                                                Map.of(
                                                        "condition",
                                                        () -> values.word("none any on-failure"),
                                                        "delay",
                                                        values::duration,
                                                        "window",
                                                        values::duration,
                                                        "max_attempts",
                                                        () -> values.typed("0 3"))),
                                "placement",
                                () ->
                                        dice.some(
                                                50,
                                                Map.of(
                                                        "constraints",
                                                        () ->
                                                                dice.list(
                                                                        2,
                                                                        () ->
                                                                                dice.of(
                                                                                        List.of(
                                                                                                "node.role==worker",
                                                                                                "node.labels.ports != a b"))),
                                                        "preferences",
                                                        () ->
                                                                dice.list(
                                                                        2,
                                                                        () ->
                                                                                Map.of(
                                                                                        "spread",
                                                                                        dice.word(
                                                                                                "node.labels.a node.labels.b"))),
                                                        "max_replicas_per_node",
                                                        () -> values.typed("0 2"))),
                                "resources",
                                () ->
                                        dice.some(
                                                60,
                                                Map.of(
                                                        "limits",
                                                                () ->
                                                                        dice.some(
                                                                                50,
                                                                                Map.of(
                                                                                        "cpus",
                                                                                        cpus,
                                                                                        "memory",
                                                                                        values
                                                                                                ::size,
                                                                                        "pids",
                                                                                        () ->
                                                                                                new Plain(
                                                                                                        "100"))),
                                                        "reservations",
                                                                () ->
                                                                        dice.some(
                                                                                40,
                                                                                Map.of(
                                                                                        "cpus",
                                                                                        cpus,
                                                                                        "memory",
                                                                                        values
                                                                                                ::size,
                                                                                        "generic_resources",
                                                                                        () ->
                                                                                                List
                                                                                                        .of(
                                                                                                                Map
                                                                                                                        .of(
                                                                                                                                "discrete_resource_spec",
                                                                                                                                pair(
                                                                                                                                        "kind",
                                                                                                                                        dice
                                                                                                                                                .word(
                                                                                                                                                        "gpu ssd"),
                                                                                                                                        "value",
                                                                                                                                        new Plain(
                                                                                                                                                "2"))))))))));
        if (dice.chance(15)) {
            deploy.put("mode", values.word("replicated global replicated-job global-job"));
        } else if (dice.chance(40)) {
            deploy.put("replicas", values.typed("0 1 3"));
        }
        return deploy;
    }

    private Object port() {
        int base = 100 * dice.upTo(20);
        if (dice.chance(30)) {
            Map<String, Object> port =
                    dice.some(
                            60,
                            Map.of(
                                    "published",
                                    () -> values.typed(base + "0"),
                                    "protocol",
                                    () -> values.word("tcp udp"),
                                    "mode",
                                    () -> values.word("host ingress")));
            port.put("target", values.typed("80 81"));
            return port;
        }
        return dice.chance(10)
                ? new Plain("80")
                : dice.word(
                                        "80 80-81 P0:80 P0:81 P0-P1:80-81 P0-P1:80 127.0.0.1:P0:80 127.0.0.1::80 [::1]:P0:80 0.0.0.0:P0:80 :80")
                                .replace("P", "" + base)
                        + dice.of(List.of("", "", "/udp", "/tcp", "/UDP"));
    }

    private Object mount() {
        String target = dice.word("/data /e/ /a /b /c/../d");
        String path = dice.word(". ./site ../up ./a/../b/ /srv /srv/ /srv//x ~ ~/h");
        if (dice.chance(55)) {
            return dice.of(
                    List.of(
                            target,
                            name("volumes")
                                    + ":"
                                    + target
                                    + dice.of(
                                            List.of(
                                                    "",
                                                    ":ro",
                                                    ":rw",
                                                    ":nocopy",
                                                    ":ro,nocopy",
                                                    ":ro,rw")),
                            path
                                    + ":"
                                    + target
                                    + dice.of(List.of("", ":ro", ":rshared", ":ro,z", ":cached"))));
        }
        Map<String, Object> mount =
                dice.some(30, Map.of("read_only", values::flag, "consistency", () -> "cached"));
        String type = dice.word("volume bind tmpfs");
        mount.put("type", type);
        mount.put("target", target);
        if (!type.equals("tmpfs")) {
            mount.put("source", type.equals("bind") ? path : name("volumes"));
        }
        if (dice.chance(50)) {
            mount.put(
                    type,
                    switch (type) {
                        case "bind" -> Map.of("propagation", dice.word("rshared slave"));
                        case "volume" ->
                                dice.some(
                                        60, Map.of("nocopy", values::flag, "subpath", () -> "sub"));
                        default ->
                                Map.of(
                                        "size",
                                        values.classic() ? new Plain("1000000") : values.size());
                    });
        }
        return mount;
    }

    private Object file(String section) {
        if (dice.chance(40)) {
            return name(section);
        }
        Map<String, Object> file =
                dice.some(
                        50,
                        Map.of(
                                "target",
                                () -> dice.word("one /etc/two"),
                                "uid",
                                () -> "103",
                                "gid",
                                () -> "0",
                                "mode",
                                () -> values.typed("0440 0o400 288 440")));
        file.put("source", name(section));
        return file;
    }

    private String name(String section) {
        return dice.of(Objects.requireNonNull(defined.get(section)));
    }

    static Map<String, Object> pair(String key, Object value, String other, Object second) {
        var pair = new LinkedHashMap<String, Object>();
        pair.put(key, value);
        pair.put(other, second);
        return pair;
    }
}
