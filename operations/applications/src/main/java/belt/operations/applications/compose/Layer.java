package belt.operations.applications.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One document of a compose file, in the long form.
///
/// @param cleared paths of keys at which it cancels what the layers below it say
record Layer(Map<String, Object> content, List<List<String>> cleared) {
    /// This one without what a later one cancels.
    Layer without(Layer later) {
        Map<String, Object> left = content;
        for (List<String> path : later.cleared) {
            left = without(left, path);
        }
        return new Layer(left, cleared);
    }

    /// What it cancels below a key, by paths that begin there.
    List<List<String>> clearedIn(String section, String name) {
        return cleared.stream()
                .filter(path ->
                        path.size() > 2 && path.get(0).equals(section) && path.get(1).equals(name))
                .map(path -> path.subList(2, path.size()))
                .toList();
    }

    private static Map<String, Object> without(Map<String, Object> map, List<String> path) {
        var left = new LinkedHashMap<>(map);
        if (path.size() == 1) {
            left.remove(path.getFirst());
        } else if (left.get(path.getFirst()) instanceof Map<?, ?> inner) {
            left.put(path.getFirst(), without(copy(inner), path.subList(1, path.size())));
        }
        return left;
    }

    /// A map of the long form that may be changed; empty for anything else.
    static Map<String, Object> copy(@Nullable Object value) {
        var copy = new LinkedHashMap<String, Object>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, each) -> copy.put(String.valueOf(name), each));
        }
        return copy;
    }
}
