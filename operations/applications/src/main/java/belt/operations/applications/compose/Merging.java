package belt.operations.applications.compose;

import belt.model.Dialect;
import belt.model.Dialect.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Lays one compose file over another. Keys are merged one by one and lists are joined, except where {@link #both} says otherwise. A
/// rule holds for a whole path, since a label or a network may have any name.
record Merging(Dialect dialect, Project project) {
    private static final String SERVICES = "services";

    /// `docker stack deploy` takes these values in a later file for none, except at the paths of {@link #REPLACED}.
    private static final Set<Object> NOTHING = Set.of(false, "", 0L, 0.0, "0s");

    private static final Pattern REPLACED =
            Pattern.compile(
                    "(environment|labels|sysctls|logging.options|deploy.labels|deploy.restart_policy)\\..*|deploy.replicas|.*parallelism|healthcheck.retries");

    Merging(Project project) {
        this(project.dialect(), project);
    }

    /// `docker stack deploy` finds out what each file means and then merges; `docker compose` does it the other way round.
    Map<String, Object> layers(List<Layer> layers) {
        var meaning = new ServiceMeaning(project);
        Map<String, Object> merged =
                dialect.has(Rule.VERSION_3_MERGE)
                        ? merged(layers, meaning::of)
                        : eachService(
                                merged(layers, service -> service),
                                service -> meaning.of(unique(service)));
        return eachService(merged, meaning::finished);
    }

    /// @param first what is done to each service of each layer before
    Map<String, Object> merged(List<Layer> layers, UnaryOperator<Map<String, Object>> first) {
        Map<String, Object> merged = Map.of();
        for (int i = 0; i < layers.size(); i++) {
            Layer layer = layers.get(i);
            for (Layer later : layers.subList(i + 1, layers.size())) {
                layer = layer.without(later);
            }
            merged = files(merged, eachService(layer.content(), first));
        }
        return merged;
    }

    private static Map<String, Object> eachService(
            Map<String, Object> content, UnaryOperator<Map<String, Object>> change) {
        Map<String, Object> changed = Layer.copy(content);
        changed.computeIfPresent(
                SERVICES,
                (_, all) -> {
                    Map<String, Object> services = Layer.copy(all);
                    services.replaceAll((_, service) -> change.apply(Layer.copy(service)));
                    return services;
                });
        return changed;
    }

    /// @param over wins where both say something
    Map<String, Object> files(Map<String, Object> base, Map<String, Object> over) {
        Map<String, Object> merged = Layer.copy(base);
        over.forEach((section, value) ->
                merged.merge(
                        section,
                        value,
                        (before, _) ->
                                value instanceof Map<?, ?>
                                        ? byName(before, value, (a, b) -> entry(section, a, b))
                                        : value));
        return merged;
    }

    /// For `docker stack deploy` an entry of another section than the services takes the place of the former one.
    private Object entry(String section, Object base, Object over) {
        if (section.equals(SERVICES)) {
            return service(Layer.copy(base), Layer.copy(over));
        }
        return dialect.has(Rule.VERSION_3_MERGE) ? over : maps(section + "/", base, over);
    }

    Map<String, Object> service(Map<String, Object> base, Map<String, Object> over) {
        Map<String, Object> merged = maps("", base, over);
        if (!dialect.has(Rule.VERSION_3_MERGE)) {
            return merged;
        }
        // the cluster would replace tasks if mounts changed their order
        if (base.containsKey("volumes") && merged.get("volumes") instanceof List<?> mounts) {
            merged.put(
                    "volumes",
                    sorted(
                            byKey(mounts, each -> text(each, "target")),
                            each -> text(each, "target")));
        }
        Map.of("ports", "published", "secrets", "source", "configs", "source")
                .forEach((key, name) -> {
                    if (merged.get(key) instanceof List<?> list
                            && byKey(list, each -> text(each, name)).size() < list.size()) {
                        project.findings()
                                .unlikeStack()
                                .add("merged " + key + " with the same " + name);
                    }
                });
        return merged;
    }

    private Map<String, Object> maps(String path, Object base, Object over) {
        Map<String, Object> merged = Layer.copy(base);
        Layer.copy(over)
                .forEach((key, value) -> {
                    Object before = merged.get(key);
                    merged.put(
                            key,
                            before == null || value == null
                                    ? value
                                    : both(
                                            path + (path.equals("networks.") ? "*" : key),
                                            before,
                                            value));
                });
        return merged;
    }

    private Object both(String path, Object base, Object over) {
        boolean stack = dialect.has(Rule.VERSION_3_MERGE);
        if (stack && path.equals("logging") && base.equals(Map.of())) {
            project.findings().unlikeStack().add("logging over an empty one");
        }
        if (stack
                && NOTHING.contains(over)
                && !over.equals(base)
                && !REPLACED.matcher(path).matches()) {
            project.findings().unlikeStack().add(path + " turned off by a later file");
        }
        if (stack && isMisread(path, base, over)) {
            project.findings().unlikeStack().add(path + " of a later file");
        }
        return switch (path) {
            case "command", "entrypoint", "healthcheck.test" -> over;
            case "ulimits" -> byName(base, over, (_, later) -> later);
            case "logging" -> isOtherDriver(base, over) ? over : maps("logging.", base, over);
            case "networks.*.aliases" -> stack ? over : joined(base, over);
            case "ports" ->
                    stack
                            ? sorted(byKey(joined(base, over), Merging::port), Merging::published)
                            : joined(base, over);
            case "volumes" ->
                    byKey(
                            joined(base, over),
                            each ->
                                    stack
                                            ? text(each, "target")
                                            : text(each, "target").replaceFirst("(?<=.)/+$", ""));
            case "secrets", "configs" ->
                    stack
                            ? byKey(joined(base, over), each -> text(each, "source"))
                            : joined(base, over);
            case "networks/ipam.config" -> pools(base, over);
            default ->
                    switch (base) {
                        case Map<?, ?> _ when over instanceof Map<?, ?> ->
                                maps(path + ".", base, over);
                        case List<?> list when over instanceof List<?> more ->
                                joined(
                                        list,
                                        more.stream()
                                                .filter(each -> stack || !list.contains(each))
                                                .toList());
                        default -> over;
                    };
        };
    }

    /// `docker stack deploy` passes over an empty command and a network's further options, and joins two tests into one.
    private static boolean isMisread(String path, Object base, Object over) {
        return switch (path) {
            case "command", "entrypoint" -> over.equals(List.of()) && !over.equals(base);
            case "healthcheck.test" -> !over.equals(base);
            case "networks.*" -> Layer.copy(over).containsKey("driver_opts");
            default -> false;
        };
    }

    /// Options of one driver mean nothing to another.
    private static boolean isOtherDriver(Object base, Object over) {
        Object one = Layer.copy(base).get("driver");
        Object other = Layer.copy(over).get("driver");
        return one != null && other != null && !one.equals(other);
    }

    private List<Object> pools(Object base, Object over) {
        var pools = new LinkedHashMap<String, Object>();
        joined(base, over)
                .forEach(pool ->
                        pools.merge(text(pool, "subnet"), pool, (a, b) -> maps("pool/", a, b)));
        return List.copyOf(pools.values());
    }

    /// For `docker compose` the later of two elements with the same key counts, within one file too.
    private static Map<String, Object> unique(Map<String, Object> service) {
        Map<String, Function<Object, String>> keys =
                Map.of(
                        "ports",
                                port ->
                                        String.join(
                                                " ",
                                                text(port, PortShape.ADDRESS),
                                                port(port),
                                                text(port, "target")),
                        "volumes", mount -> text(mount, "target"),
                        "secrets", file -> target(file, "/run/secrets/"),
                        "configs", file -> target(file, "/"),
                        "tmpfs", text -> String.valueOf(text).replaceFirst(":.*", ""),
                        "dns", String::valueOf,
                        "dns_search", String::valueOf,
                        "dns_opt", String::valueOf,
                        "env_file", file -> text(file, "path"));
        keys.forEach((name, key) ->
                service.computeIfPresent(name, (_, list) -> byKey((List<?>) list, key)));
        return service;
    }

    private static String target(Object file, String folder) {
        return text(file, "target").isEmpty()
                ? folder + text(file, "source")
                : text(file, "target");
    }

    private static Map<String, Object> byName(
            Object base, Object over, BinaryOperator<Object> both) {
        Map<String, Object> merged = Layer.copy(base);
        Layer.copy(over).forEach((name, value) -> merged.merge(name, value, both));
        return merged;
    }

    private static List<Object> joined(Object base, Object over) {
        var all = new ArrayList<Object>((List<?>) base);
        all.addAll((List<?>) over);
        return all;
    }

    /// Of elements with the same key the later one, in the place of the first.
    private static List<Object> byKey(List<?> list, Function<Object, String> key) {
        var all = new LinkedHashMap<String, Object>();
        list.forEach(each -> all.put(key.apply(each), each));
        return List.copyOf(all.values());
    }

    private static <K extends Comparable<K>> List<Object> sorted(
            List<?> list, Function<Object, K> key) {
        var sorted = new ArrayList<Object>(list);
        sorted.sort(Comparator.comparing(key));
        return sorted;
    }

    /// A port of the nodes, or one of the tasks that the cluster publishes anywhere.
    private static String port(Object port) {
        long published = published(port);
        String protocol = text(port, "protocol");
        return (protocol.isEmpty() ? "tcp" : protocol)
                + " "
                + (published == 0 ? "to " + text(port, "target") : published + "");
    }

    private static long published(Object port) {
        return ((Map<?, ?>) port).get("published") instanceof Long number ? number : 0;
    }

    private static String text(Object map, String key) {
        return Objects.toString(((Map<?, ?>) map).get(key), "");
    }
}
