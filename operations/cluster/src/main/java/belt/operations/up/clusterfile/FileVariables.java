package belt.operations.up.clusterfile;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.operations.applications.compose.Interpolation;
import belt.operations.workspace.state.SecretWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Looks up the variables of a cluster file in a list of layers, of which the first with a value wins. This object is the lock.
final class FileVariables {
    /// A source of variables. Its values are texts, lists or maps.
    @FunctionalInterface
    interface Layer {
        /// @param all resolves the references in a value
        Optional<Object> find(String name, FileVariables all);
    }

    private record Lookup(int layer, String name) {}

    private final List<Layer> layers;

    /// A value that refers to its own name gets that of the next layer.
    private final Set<Lookup> open = new HashSet<>();

    private final Set<String> secrets = new HashSet<>();

    FileVariables(List<Layer> layers) {
        this.layers = List.copyOf(layers);
    }

    /// The key `variables`. An entry without a value leaves its variable to the next layers.
    static Layer inline(Map<String, YamlNode> entries) {
        return (name, all) ->
                Optional.ofNullable(entries.get(name))
                        .filter(node -> !node.isNull())
                        .map(node ->
                                YamlTrees.data(
                                        node, scalar -> Interpolation.fill(scalar, all::findText)));
    }

    /// @param reader is called once, when a variable is first needed
    static Layer files(Supplier<List<Path>> files, Supplier<Map<String, String>> reader) {
        return new Layer() {
            private @Nullable Map<String, String> read;

            @Override
            public synchronized Optional<Object> find(String name, FileVariables all) {
                // Commands such as compose logs look up only these, and must work in a new clone.
                if (name.startsWith("COMPOSE_") && !files.get().stream().allMatch(Files::exists)) {
                    return Optional.empty();
                }
                if (read == null) {
                    read = reader.get();
                }
                return Optional.ofNullable(read.get(name));
            }
        };
    }

    synchronized Optional<Object> find(String name) {
        for (int i = 0; i < layers.size(); i++) {
            var lookup = new Lookup(i, name);
            if (open.add(lookup)) {
                try {
                    Optional<Object> value = layers.get(i).find(name, this);
                    if (value.isPresent()) {
                        if (SecretWords.isSecret(name) && !value.get().equals("")) {
                            secrets.add(value.get().toString());
                        }
                        return value;
                    }
                } finally {
                    open.remove(lookup);
                }
            }
        }
        return Optional.empty();
    }

    Optional<String> findText(String name) {
        return find(name)
                .map(value -> {
                    if (value instanceof String text) {
                        return text;
                    }
                    throw new BeltException.InvalidInput(
                            YamlProblem.BAD_VALUE,
                            "the variable "
                                    + name
                                    + " is a list or map, which only Pebble can use");
                });
    }

    /// For Pebble, which compares and counts: whole numbers, `true` and `false` have those types, wherever they come from.
    Optional<Object> findTyped(String name) {
        return find(name).map(FileVariables::typed);
    }

    private static Object typed(Object value) {
        return switch (value) {
            case List<?> list -> new ArrayList<>(list.stream().map(FileVariables::typed).toList());
            case Map<?, ?> map -> {
                var members = new LinkedHashMap<Object, Object>();
                map.forEach((key, member) -> members.put(key, typed(member)));
                yield members;
            }
            default -> YamlTrees.typed(value.toString());
        };
    }

    /// The values that were looked up under a name that looks like that of a secret.
    synchronized Set<String> secrets() {
        return Set.copyOf(secrets);
    }
}
