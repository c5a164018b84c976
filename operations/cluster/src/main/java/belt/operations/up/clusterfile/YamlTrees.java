package belt.operations.up.clusterfile;

import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Mapping;
import belt.core.yaml.YamlNode.Pair;
import belt.core.yaml.YamlNode.Scalar;
import belt.core.yaml.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Walks over the values of a cluster file.
final class YamlTrees {
    private YamlTrees() {}

    /// Replaces every scalar value.
    ///
    /// @param path the keys that lead to the node, each after a dot, without the positions in lists: `.machines.size`
    static YamlNode map(YamlNode node, String path, BiFunction<String, Scalar, Scalar> change) {
        return switch (node) {
            case Scalar scalar -> change.apply(path, scalar);
            case Sequence list ->
                    new Sequence(
                            list.place(),
                            list.key(),
                            list.items().stream().map(item -> map(item, path, change)).toList());
            case Mapping mapping ->
                    new Mapping(
                            mapping.place(),
                            mapping.key(),
                            mapping.pairs().stream()
                                    .map(pair ->
                                            new Pair(
                                                    pair.key(),
                                                    map(
                                                            pair.value(),
                                                            path + "." + pair.name(),
                                                            change),
                                                    pair.tag()))
                                    .toList());
        };
    }

    /// Converts a node to maps, lists and the values of its scalars.
    static @Nullable Object data(YamlNode node, Function<Scalar, @Nullable Object> value) {
        return switch (node) {
            case Scalar scalar -> value.apply(scalar);
            case Sequence list -> {
                var items = new ArrayList<@Nullable Object>();
                list.items().forEach(item -> items.add(data(item, value)));
                yield items;
            }
            case Mapping mapping -> {
                var members = new LinkedHashMap<String, @Nullable Object>();
                mapping.pairs()
                        .forEach(pair -> members.put(pair.name(), data(pair.value(), value)));
                yield members;
            }
        };
    }

    /// Whether two nodes say the same, wherever they stand.
    static boolean areEqual(@Nullable YamlNode first, @Nullable YamlNode second) {
        return first == null || second == null
                ? first == null && second == null
                : Objects.equals(data(first, Scalar::text), data(second, Scalar::text));
    }

    /// A `Long` or `Boolean` if that prints as the same text, and otherwise the text.
    static Object typed(String text) {
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        return text.matches("0|-?[1-9][0-9]{0,17}") ? (Object) Long.valueOf(text) : text;
    }
}
