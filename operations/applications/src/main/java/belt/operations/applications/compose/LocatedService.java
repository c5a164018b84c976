package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.core.yaml.YamlNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A merged service with the positions of its keys.
///
/// @param keys its long form, which is changed in place
/// @param places `file:line:column` by path, such as `networks.back.ipv4_address`
/// @param dropped the paths of the keys that were read as {@link Shape#IGNORED}
record LocatedService(
        String name,
        JsonObject keys,
        Map<String, String> places,
        List<String> dropped,
        KeyReport report) {
    /// Both are members of the long form until all files are merged, so they follow `extends` and overrides.
    private static final String PLACES = "/places";

    private static final String DROPPED = "/dropped";

    /// Adds the positions to a service of one file.
    static void annotate(Map<String, Object> service, YamlNode part, Set<String> dropped) {
        var places = new HashMap<>(Map.of("", part.where()));
        locate("", part, places);
        service.put(PLACES, places);
        service.put(DROPPED, List.copyOf(dropped));
    }

    /// Records the position of each key below a node. List elements share their list's path.
    static void locate(String prefix, YamlNode node, Map<String, String> places) {
        if (node instanceof YamlNode.Mapping mapping) {
            for (YamlNode.Pair pair : mapping.pairs()) {
                places.put(prefix + pair.name(), pair.key().where());
                locate(prefix + pair.name() + ".", pair.value(), places);
            }
        } else if (node instanceof YamlNode.Sequence list) {
            list.items().forEach(item -> locate(prefix, item, places));
        }
    }

    /// Removes what {@link #annotate} added.
    static LocatedService extract(String name, JsonObject keys, KeyReport report) {
        var service =
                new LocatedService(
                        name,
                        keys,
                        keys.textMap(PLACES),
                        keys.texts(DROPPED).stream().distinct().toList(),
                        report);
        keys.remove(PLACES).remove(DROPPED);
        return service;
    }

    /// The keys of the project's networks that it joins.
    Set<String> networks() {
        Set<String> named = keys.object("networks").members().keySet();
        return named.isEmpty() && !keys.has("network_mode") ? Set.of("default") : named;
    }

    void dependOn(String other) {
        if (!keys.has(DependsOn.KEY, other)) {
            keys.put("service_started", DependsOn.KEY, other, "condition");
        }
    }

    /// Adds a text to a list, unless the list contains it.
    void append(String value, String... path) {
        keys.put(
                Stream.concat(keys.texts(path).stream(), Stream.of(value)).distinct().toList(),
                path);
    }

    void ignore(String path, String reason) {
        report.ignore(place(path), name, path, reason);
    }

    void note(String path, String difference) {
        report.note(place(path), name, path, difference);
    }

    void reject(String path, String reason) {
        report.reject(place(path), name, path, reason);
    }

    private String place(String path) {
        return places.getOrDefault(
                path,
                path.isEmpty()
                        ? name
                        : place(path.substring(0, Math.max(0, path.lastIndexOf('.')))));
    }
}
