package belt.provision;

import belt.core.BeltException;
import belt.core.json.Json;
import belt.core.json.JsonReader;
import belt.provision.facts.HostFacts;
import belt.provision.problem.ProvisionProblem;
import belt.provision.system.NodePaths;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Belt's settings for `/etc/docker/daemon.json`, merged into the existing file: keys that are already set stay
/// unchanged; only belt's own labels replace labels of the same name. What the engine gets as a flag is left out: it does
/// not start with a setting in both places.
///
/// @param entries the whole file: key → value as JSON text
/// @param changed whether the file has to be written
/// @param hasHosts whether the file itself sets the engine's sockets
/// @param notes notes for the operator
record EngineSettings(
        Map<String, String> entries, boolean changed, boolean hasHosts, List<String> notes) {
    /// The flags for belt's keys.
    private static final Map<String, String> FLAGS =
            Map.of(
                    "live-restore",
                    "live-restore",
                    "log-driver",
                    "log-driver",
                    "log-opts",
                    "log-opt",
                    "labels",
                    "label");

    /// The settings that decide where the engine looks for its images, containers and volumes.
    private static final List<String> STORAGE =
            List.of(
                    "storage-driver",
                    "data-root",
                    "graph",
                    "userns-remap",
                    "containerd",
                    "containerd-namespace",
                    "features.containerd-snapshotter");

    static EngineSettings of(HostFacts facts, NodeSpec spec) {
        Optional<String> existing = facts.content(NodePaths.ENGINE_CONFIG);
        Map<String, @Nullable Object> before = parse(spec.name(), existing.orElse("{}"));
        EngineOptions options = spec.software().engine().options();
        Map<String, @Nullable Object> kept =
                options.declared() ? withoutReplaced(before, lastDeclared(facts), options) : before;
        Map<String, @Nullable Object> after = merged(withOptions(kept, facts, spec), spec.labels());
        if (options.declared()
                && !facts.engine().traits().contains(HostFacts.EngineTrait.UNUSED)
                && (facts.engine().running()
                        || facts.engine().installed() && existing.isPresent())) {
            requireSameStorage(spec.name(), before, after);
        }
        Set<String> flags = facts.engine().flags();
        // also what an earlier version wrote; belt's limits are those of its own log driver
        merged(Map.of(), spec.labels())
                .forEach((key, ours) -> {
                    boolean otherDriver =
                            key.equals("log-opts")
                                    && flags.contains("log-driver")
                                    && !before.containsKey(key);
                    if (otherDriver || flags.contains(FLAGS.get(key))) {
                        after.remove(key, ours);
                    }
                });
        List<String> notes =
                flags.contains("live-restore") || Boolean.TRUE.equals(after.get("live-restore"))
                        ? List.of()
                        : List.of(
                                NodePaths.ENGINE_CONFIG
                                        + " turns live-restore off: containers stop when the engine is restarted");
        return new EngineSettings(
                entries(after),
                existing.isEmpty() || !after.equals(before),
                after.containsKey("hosts"),
                notes);
    }

    /// The options that a cluster file last applied to a machine.
    static EngineOptions lastDeclared(HostFacts facts) {
        return EngineOptions.parse(facts.content(NodePaths.ENGINE_DECLARED).orElse(""));
    }

    /// Removes the settings that declared options replace: those declared earlier, and belt's defaults. The owner's settings stay.
    private static Map<String, @Nullable Object> withoutReplaced(
            Map<String, @Nullable Object> before, EngineOptions earlier, EngineOptions wanted) {
        Map<String, @Nullable Object> kept = new LinkedHashMap<>(before);
        earlier.settings().forEach(kept::remove);
        Map<String, @Nullable Object> defaults = merged(Map.of(), List.of());
        for (List<String> keys :
                List.of(List.of("live-restore"), List.of("log-driver", "log-opts"))) {
            if (keys.stream().anyMatch(wanted.settings()::containsKey)
                    && keys.stream()
                            .allMatch(key -> Objects.equals(kept.get(key), defaults.get(key)))) {
                keys.forEach(kept::remove);
            }
        }
        if (kept.get("labels") instanceof List<?> labels) {
            List<String> remaining =
                    labels.stream()
                            .map(String::valueOf)
                            .filter(label ->
                                    wanted.labels().contains(label)
                                            || !earlier.labels().contains(label))
                            .toList();
            kept.put("labels", labels(remaining, wanted.labels()));
        }
        return kept;
    }

    private static void requireSameStorage(
            String node,
            Map<String, @Nullable Object> before,
            Map<String, @Nullable Object> after) {
        for (String key : STORAGE) {
            if (!Objects.equals(valueAt(before, key), valueAt(after, key))) {
                throw new BeltException.Conflict(
                                ProvisionProblem.ENGINE_OPTION,
                                node
                                        + ": changing "
                                        + key
                                        + " would hide the data of its Docker Engine")
                        .withDetail(
                                "the machine was not changed; use a new machine, or move the data and edit "
                                        + NodePaths.ENGINE_CONFIG
                                        + " yourself")
                        .withRemedy("belt ssh " + node);
            }
        }
    }

    private static @Nullable Object valueAt(Map<String, @Nullable Object> settings, String path) {
        Object value = settings;
        for (String key : path.split("\\.", -1)) {
            value = value instanceof Map<?, ?> members ? members.get(key) : null;
        }
        return value;
    }

    /// The whole file for a machine without one: key → value as JSON text.
    static Map<String, String> fresh(List<String> labels, EngineOptions options) {
        return entries(
                merged(new LinkedHashMap<String, @Nullable Object>(options.settings()), labels));
    }

    static Map<String, String> entries(Map<String, @Nullable Object> settings) {
        var entries = new LinkedHashMap<String, String>();
        settings.forEach((key, value) -> entries.put(key, Json.spaced(value)));
        return entries;
    }

    /// Adds the operator's settings: those of this run, or of one that was interrupted.
    private static Map<String, @Nullable Object> withOptions(
            Map<String, @Nullable Object> before, HostFacts facts, NodeSpec spec) {
        Map<String, @Nullable Object> options =
                new LinkedHashMap<>(
                        parse(spec.name(), facts.content(NodePaths.ENGINE_OPTIONS).orElse("")));
        spec.software()
                .engine()
                .options()
                .settings()
                .forEach((key, value) -> {
                    boolean mergedLabels = key.equals("labels") && value instanceof List<?>;
                    if (before.containsKey(key)
                            && !mergedLabels
                            && !value.equals(before.get(key))
                            && !Json.compact(before.get(key)).equals(Json.compact(value))) {
                        throw new BeltException.Conflict(
                                        ProvisionProblem.ENGINE_OPTION,
                                        "%s: %s already has a different value for %s"
                                                .formatted(
                                                        spec.name(), NodePaths.ENGINE_CONFIG, key))
                                .withDetail(
                                        "the machine was not changed; add your options to that file, then continue")
                                .withRemedy("belt repair " + spec.name());
                    }
                    options.put(key, value);
                });
        options.keySet().removeAll(before.keySet());
        Map<String, @Nullable Object> all = new LinkedHashMap<>(before);
        all.putAll(options);
        return all;
    }

    /// A file without belt's settings. What others have set or changed since stays.
    ///
    /// @param found the file before belt changed it
    /// @param ours belt's labels
    static Map<String, @Nullable Object> withdrawn(
            Map<String, @Nullable Object> now,
            Map<String, @Nullable Object> found,
            List<String> ours) {
        Map<String, @Nullable Object> after = new LinkedHashMap<>(now);
        if (now.get("labels") instanceof List<?> labels) {
            after.put(
                    "labels",
                    labels.stream()
                            .map(String::valueOf)
                            .filter(label -> !ours.contains(label))
                            .toList());
        }
        merged(found, ours)
                .forEach((key, written) -> {
                    if (!Objects.equals(now.get(key), written)) {
                        return;
                    }
                    if (found.containsKey(key)) {
                        after.put(key, found.get(key));
                    } else {
                        after.remove(key);
                    }
                });
        return after;
    }

    private static Map<String, @Nullable Object> merged(
            Map<String, @Nullable Object> before, List<String> ours) {
        Map<String, @Nullable Object> after = new LinkedHashMap<>(before);
        if (!after.containsKey("live-restore")) { // an explicit null counts as set
            after.put("live-restore", true);
        }
        if (!after.containsKey("log-driver") && !after.containsKey("log-opts")) {
            after.put("log-driver", "json-file");
            Map<String, Object> limits = new LinkedHashMap<>();
            limits.put("max-size", "10m");
            limits.put("max-file", "3");
            after.put("log-opts", limits);
        }
        List<String> labels = labels(before.get("labels"), ours);
        if (!labels.isEmpty()) {
            after.put("labels", labels);
        }
        return after;
    }

    static Map<String, @Nullable Object> parse(String node, String text) {
        String object = text.isBlank() ? "{}" : text;
        try {
            var reader = JsonReader.exact(object.getBytes(StandardCharsets.UTF_8));
            Map<String, @Nullable Object> settings = reader.object();
            reader.end();
            return settings;
        } catch (JsonReader.Malformed e) {
            throw new BeltException.InvalidInput(
                    ProvisionProblem.ENGINE_CONFIG_UNREADABLE,
                    "%s: %s: line %d: %s"
                            .formatted(node, NodePaths.ENGINE_CONFIG, e.line(), e.reason()),
                    e);
        }
    }

    private static List<String> labels(@Nullable Object before, List<String> ours) {
        var all = new ArrayList<String>();
        if (before instanceof List<?> list) {
            for (Object label : list) {
                String text = String.valueOf(label);
                if (ours.stream().noneMatch(o -> name(o).equals(name(text)))) {
                    all.add(text);
                }
            }
        }
        all.addAll(ours);
        return before instanceof List<?> list && list.size() == all.size() && list.containsAll(all)
                ? list.stream().map(String::valueOf).toList()
                : all;
    }

    private static String name(String label) {
        return label.split("=", 2)[0];
    }
}
