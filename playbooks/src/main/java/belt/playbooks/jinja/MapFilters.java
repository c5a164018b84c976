package belt.playbooks.jinja;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Filters of dictionaries.
final class MapFilters {
    private MapFilters() {}

    static @Nullable Object apply(String name, @Nullable Object of, Given given) {
        return switch (name) {
            case "combine" -> combine(of, given);
            case "dictsort" -> sorted(of, given);
            case "extract" -> extracted(of, given);
            case "dict2items" -> items(of, given);
            default -> dictionary(of, given);
        };
    }

    private static Object combine(@Nullable Object of, Given given) {
        var all = new ArrayList<@Nullable Object>();
        for (Object each : joined(of, given.rest())) {
            if (each instanceof List<?> list) {
                all.addAll(list);
            } else {
                all.add(each);
            }
        }
        Map<Object, @Nullable Object> whole = new LinkedHashMap<>();
        for (Object each : all) {
            whole = merged(whole, map(each, given), given);
        }
        return whole;
    }

    private static List<@Nullable Object> joined(
            @Nullable Object first, List<@Nullable Object> others) {
        var all = new ArrayList<@Nullable Object>();
        all.add(first);
        all.addAll(others);
        return all;
    }

    private static Map<?, ?> map(@Nullable Object value, Given given) {
        if (value instanceof Map<?, ?> map) {
            return map;
        }
        throw given.wrong("needs a dictionary, not " + Values.kind(value));
    }

    private static Map<Object, @Nullable Object> merged(
            Map<?, ?> low, Map<?, ?> high, Given given) {
        Map<Object, @Nullable Object> merged = new LinkedHashMap<>(low);
        high.forEach((key, value) -> {
            Object before = merged.get(key);
            boolean deep = given.flag("recursive", false);
            merged.put(
                    key,
                    deep && before instanceof Map<?, ?> a && value instanceof Map<?, ?> b
                            ? merged(a, b, given)
                            : before instanceof List<?> a && value instanceof List<?> b
                                    ? lists(a, b, given)
                                    : value);
        });
        return merged;
    }

    private static List<?> lists(List<?> low, List<?> high, Given given) {
        return switch (given.text("list_merge", "replace")) {
            case "replace" -> high;
            case "keep" -> low;
            case "append" -> both(low, high);
            case "prepend" -> both(high, low);
            default -> throw given.unsupported("with list_merge " + given.get("list_merge"));
        };
    }

    private static List<@Nullable Object> both(List<?> first, List<?> second) {
        var both = new ArrayList<@Nullable Object>(first);
        both.addAll(second);
        return both;
    }

    private static List<Map<Object, @Nullable Object>> items(@Nullable Object of, Given given) {
        String key = given.text("key_name", "key");
        String value = given.text("value_name", "value");
        var items = new ArrayList<Map<Object, @Nullable Object>>();
        map(of, given)
                .forEach((k, v) -> {
                    Map<Object, @Nullable Object> item = new LinkedHashMap<>();
                    item.put(key, k);
                    item.put(value, v);
                    items.add(item);
                });
        return items;
    }

    private static Map<Object, @Nullable Object> dictionary(@Nullable Object of, Given given) {
        String key = given.text("key_name", "key");
        String value = given.text("value_name", "value");
        Map<Object, @Nullable Object> dictionary = new LinkedHashMap<>();
        for (Object each : ListFilters.items(of, given)) {
            Map<?, ?> item = map(each, given);
            Object name = item.get(key);
            if (name == null || !item.containsKey(value)) {
                throw given.wrong("needs items with " + key + " and " + value);
            }
            dictionary.put(name, item.get(value));
        }
        return dictionary;
    }

    private static List<@Nullable Object> sorted(@Nullable Object of, Given given) {
        long part =
                switch (given.text("by", "key")) {
                    case "key" -> 0;
                    case "value" -> 1;
                    default ->
                            throw given.wrong("sorts by key or value, not by " + given.get("by"));
                };
        return ListFilters.sort(Values.pairs(map(of, given)), part, given);
    }

    /// What a container has under a key, and below that under further keys.
    private static @Nullable Object extracted(@Nullable Object key, Given given) {
        Object value = Evaluator.member(given.offset(), given.require("container"), key);
        Object more = given.get("morekeys");
        if (more != null) {
            for (Object next : more instanceof List<?> keys ? keys : List.of(more)) {
                value = Evaluator.member(given.offset(), value, next);
            }
        }
        return value;
    }
}
