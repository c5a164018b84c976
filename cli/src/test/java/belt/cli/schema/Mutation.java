package belt.cli.schema;

import belt.core.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// One change to a YAML document.
///
/// @param path the changed node, such as `/machines/0/role`
/// @param change the new value, or what happened to the key
/// @param yaml returns the changed document
record Mutation(String path, String change, Supplier<String> yaml) {
    private static final List<String> VALUES =
            List.of(
                    """
                    null ~ '' true false 'true' yes no none On N 0 '0' 1 '2' +2 '+2' 02 0x2 1_0 -1 9 30 70000 2000000 0.5 '.5' '1e0'
                    45s 1h30m 1.5m 2d 64mb 1GiB 50% other a=b [] [other] [a=b] [1] [null] [[a]] [{}] {} {other} {x-a} do amazonec2\
                    """
                            .split("\\s"));

    private static final String PLACEHOLDER = "mutated value";

    /// Scalars are also replaced with variables that have the same value.
    static List<Mutation> allOf(String yaml) {
        var all = new ArrayList<Mutation>();
        collect("", Validator.load(yaml), Json::spaced, all);
        return all;
    }

    /// @param document returns the document with its argument in place of the node
    private static void collect(
            String path, Object node, Function<Object, String> document, List<Mutation> all) {

        var values = new ArrayList<>(VALUES);
        values.add("[" + Json.spaced(node) + "]");
        if (node instanceof Map<?, ?> map) {
            Stream.of("unknown", "x-note")
                    .forEach(key ->
                            all.add(
                                    new Mutation(
                                            path + "/" + key,
                                            "added",
                                            () -> document.apply(with(map, key, "a")))));
            map.forEach((key, value) -> {
                var rest = new LinkedHashMap<Object, Object>(map);
                rest.remove(key);
                String child = path + "/" + key;
                all.add(new Mutation(child, "removed", () -> document.apply(rest)));
                all.add(
                        new Mutation(
                                child,
                                "with underscores",
                                () ->
                                        document.apply(
                                                with(
                                                        rest,
                                                        key.toString().replace('-', '_'),
                                                        value))));
                collect(child, value, other -> document.apply(with(map, key, other)), all);
            });
        } else if (node instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                int index = i;
                values.add(Json.spaced(list.get(i)));
                collect(
                        path + "/" + i,
                        list.get(i),
                        other -> document.apply(with(list, index, other)),
                        all);
            }
        } else {
            values.add("'" + node + "'");
            values.add("'${UNSET:-" + node + "}'");
        }
        for (String value : values) {
            all.add(
                    new Mutation(
                            path,
                            value,
                            () ->
                                    document.apply(PLACEHOLDER)
                                            .replace(Json.compact(PLACEHOLDER), value)));
        }
    }

    private static Object with(Map<?, ?> map, Object key, Object value) {
        var copy = new LinkedHashMap<Object, Object>(map);
        copy.put(key, value);
        return copy;
    }

    private static Object with(List<?> list, int index, Object value) {
        var copy = new ArrayList<Object>(list);
        copy.set(index, value);
        return copy;
    }
}
