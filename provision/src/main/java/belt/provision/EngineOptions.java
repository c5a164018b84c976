package belt.provision;

import belt.core.Secret;
import belt.core.json.Json;
import belt.net.ProxyVariables;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the operator wants of a node's engine. The machine keeps it, so later runs need not repeat it.
///
/// @param settings entries for `daemon.json`
/// @param proxy for its images, and for the machine's packages
/// @param declared whether they come from a cluster file, and so replace the options that it declared before
public record EngineOptions(Map<String, Object> settings, ProxyVariables proxy, boolean declared) {
    public static final EngineOptions NONE = new EngineOptions(Map.of(), ProxyVariables.NONE);

    /// The engine does not reconfigure its default bridge if it starts while containers are running.
    private static final List<String> BRIDGE_SETTINGS =
            List.of(
                    "bip",
                    "bridge",
                    "fixed-cidr",
                    "fixed-cidr-v6",
                    "icc",
                    "ip",
                    "ip-masq",
                    "ipv6",
                    "mtu");

    public EngineOptions {
        settings = new LinkedHashMap<>(settings);
    }

    public EngineOptions(Map<String, Object> settings, ProxyVariables proxy) {
        this(settings, proxy, false);
    }

    /// Why belt does not give an engine this entry of `daemon.json`; empty if it does.
    public static Optional<String> findRefusal(String key, Object value) {
        return key.equals("firewall-backend") && value.equals("nftables")
                ? Optional.of(
                        "firewall-backend is nftables, with which the engine does not start after a reboot unless IP forwarding is"
                                + " already on; remove the option, or set it in daemon.json and enable forwarding in /etc/sysctl.d")
                : Optional.empty();
    }

    /// Reads declared options from their {@link #text}.
    public static EngineOptions parse(String text) {
        Map<String, @Nullable Object> json = EngineSettings.parse("engine options", text);
        var settings = new LinkedHashMap<String, Object>();
        if (json.get("settings") instanceof Map<?, ?> stored) {
            stored.forEach((key, value) ->
                    settings.put(String.valueOf(key), Objects.requireNonNull(value)));
        }
        var variables = new LinkedHashMap<String, Secret>();
        if (json.get("env") instanceof Map<?, ?> stored) {
            stored.forEach((key, value) ->
                    variables.put(String.valueOf(key), Secret.of(String.valueOf(value))));
        }
        return new EngineOptions(settings, new ProxyVariables(variables), true);
    }

    /// The stored form of declared options, whose proxy has no password: JSON with sorted keys, or empty if there are none.
    public String text() {
        return settings.isEmpty() && !proxy.isSet()
                ? ""
                : Json.compact(
                        new TreeMap<String, Object>(
                                Map.of("settings", new TreeMap<>(settings), "env", variables())));
    }

    /// A line for each declared option that differs from earlier ones.
    public List<String> changesFrom(EngineOptions earlier) {
        List<String> before = earlier.lines();
        List<String> after = lines();
        return Stream.concat(
                        before.stream()
                                .filter(line -> !after.contains(line))
                                .map(line -> "- " + line),
                        after.stream()
                                .filter(line -> !before.contains(line))
                                .map(line -> "+ " + line))
                .toList();
    }

    /// What a restart from earlier options to these means for running containers.
    public String effectAfter(EngineOptions earlier) {
        if (Boolean.FALSE.equals(settings.get("live-restore"))) {
            return "fails if containers are running, because live-restore is off";
        }
        return BRIDGE_SETTINGS.stream()
                        .allMatch(
                                key -> Objects.equals(settings.get(key), earlier.settings.get(key)))
                ? "containers keep running"
                : "containers keep running; if there are any, the default bridge changes at the next reboot";
    }

    private List<String> lines() {
        var all = new TreeMap<>(settings);
        all.putAll(variables());
        return all.entrySet().stream()
                .map(each -> each.getKey() + ": " + Json.spaced(each.getValue()))
                .toList();
    }

    private Map<String, String> variables() {
        var variables = new TreeMap<String, String>();
        proxy.variables().forEach((name, value) -> variables.put(name, value.reveal()));
        return variables;
    }

    /// The engine labels among the settings, `key=value`.
    List<String> labels() {
        return settings.get("labels") instanceof List<?> labels
                ? labels.stream().map(String::valueOf).toList()
                : List.of();
    }
}
