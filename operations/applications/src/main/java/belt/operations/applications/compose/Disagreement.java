package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds where two readings of the same files mean different things.
final class Disagreement {
    /// Lists of a service whose order and repetitions mean nothing.
    private static final Set<String> SETS =
            Set.of(
                    "ports",
                    "volumes",
                    "secrets",
                    "configs",
                    "cap_add",
                    "cap_drop",
                    "dns",
                    "dns_search",
                    "dns_opt",
                    "extra_hosts",
                    "aliases",
                    "constraints");

    private Disagreement() {}

    /// @return paths of keys, such as `web.environment.PASSWORD`; never values, which may be secret
    static List<String> between(JsonObject one, JsonObject other) {
        var paths = new ArrayList<String>();
        compare("", "", one.members(), other.members(), paths);
        return paths.stream().map(path -> path.replaceFirst("^\\.(services\\.)?", "")).toList();
    }

    private static void compare(
            String path,
            String key,
            @Nullable Object one,
            @Nullable Object other,
            List<String> paths) {
        if (one instanceof Map<?, ?> && other instanceof Map<?, ?>) {
            Map<String, Object> a = Layer.copy(one);
            Map<String, Object> b = Layer.copy(other);
            var names = new TreeSet<>(a.keySet());
            names.addAll(b.keySet());
            names.forEach(
                    name -> compare(path + "." + name, name, a.get(name), b.get(name), paths));
        } else if (SETS.contains(key) && one instanceof List<?> a && other instanceof List<?> b
                ? !Set.copyOf(a).equals(Set.copyOf(b))
                : !Objects.equals(one, other)) {
            paths.add(path);
        }
    }
}
