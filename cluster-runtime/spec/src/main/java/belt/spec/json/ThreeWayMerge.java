package belt.spec.json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Applies the difference between two encodings, `before` and `after`, to the stored JSON that `before` was decoded from.
final class ThreeWayMerge {
    /// Objects that are omitted when all their known members are defaults. Other members may remain in them.
    private static final Set<String> OMITTED_WHEN_DEFAULT = Set.of("Privileges", "BindOptions");

    /// The members that identify a changed list element, the most specific first.
    private static final List<List<String>> IDENTITIES =
            List.of(
                    List.of("Target"),
                    List.of("Source"),
                    List.of("Protocol", "PublishedPort"),
                    List.of("Protocol", "TargetPort"),
                    List.of("File"),
                    List.of("SecretName"),
                    List.of("ConfigName"),
                    List.of("Name"),
                    List.of("URL"));

    private ThreeWayMerge() {}

    static Map<String, @Nullable Object> objects(
            Map<?, ?> stored, Map<?, ?> before, Map<?, ?> after) {
        var merged = new LinkedHashMap<String, @Nullable Object>();
        stored.forEach((name, value) -> merged.put(String.valueOf(name), value));
        var names = new LinkedHashSet<Object>(after.keySet());
        names.addAll(before.keySet());
        for (Object key : names) {
            String name = key.toString();
            Object old = before.get(name);
            Object wanted = after.get(name);
            if (Objects.equals(old, wanted)) {
                continue;
            }
            if (wanted != null) {
                merged.put(name, values(stored.get(name), old, wanted));
            } else if (old instanceof Map && OMITTED_WHEN_DEFAULT.contains(name)) {
                merged.put(name, values(stored.get(name), old, Map.of()));
            } else {
                merged.remove(name);
            }
        }
        return merged;
    }

    private static Object values(@Nullable Object stored, @Nullable Object before, Object after) {
        if (stored instanceof Map<?, ?> object && after instanceof Map<?, ?> wanted) {
            return objects(object, before instanceof Map<?, ?> old ? old : Map.of(), wanted);
        }
        if (stored instanceof List<?> list
                && before instanceof List<?> old
                && after instanceof List<?> wanted
                && list.size() == old.size()) {
            return lists(list, old, wanted);
        }
        return after;
    }

    /// Decoding keeps the order, so `stored` and `before` correspond by position.
    private static List<Object> lists(List<?> stored, List<?> before, List<?> after) {
        var origins = new HashMap<Integer, Integer>();
        match(before, after, Object::equals, origins);
        for (List<String> identity : IDENTITIES) {
            match(before, after, (a, b) -> agree(a, b, identity), origins);
        }
        var merged = new ArrayList<Object>(after);
        origins.forEach((to, from) ->
                merged.set(to, values(stored.get(from), before.get(from), after.get(to))));
        return merged;
    }

    /// @param origins by position in `after`, the position in `before`; new pairs are added
    private static void match(
            List<?> before,
            List<?> after,
            BiPredicate<Object, Object> same,
            Map<Integer, Integer> origins) {
        for (int to = 0; to < after.size(); to++) {
            for (int from = 0; from < before.size() && !origins.containsKey(to); from++) {
                if (same.test(before.get(from), after.get(to)) && !origins.containsValue(from)) {
                    origins.put(to, from);
                }
            }
        }
    }

    private static boolean agree(Object a, Object b, List<String> names) {
        return a instanceof Map<?, ?> first
                && b instanceof Map<?, ?> second
                && names.stream()
                        .allMatch(name ->
                                first.containsKey(name)
                                        && Objects.equals(first.get(name), second.get(name)));
    }
}
