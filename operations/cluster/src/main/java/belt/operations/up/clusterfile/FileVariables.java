package belt.operations.up.clusterfile;

import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Scalar;
import belt.core.yaml.YamlProblem;
import belt.operations.applications.compose.Interpolation;
import belt.operations.workspace.state.SecretWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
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

    private static final int MAX_DEPTH = 50;
    private static final int MAX_REFERENCES = 50_000;
    private static final int MAX_CHARACTERS = 50_000_000;

    private final List<Layer> layers;

    /// The results of the lookups that are not nested in another.
    private final Map<String, Optional<Object>> found = new HashMap<>();

    private int depth;
    private int references;
    private long characters;

    /// A value that refers to its own name gets that of the next layer.
    private final Set<Lookup> open = new HashSet<>();

    private final Set<String> secrets = new HashSet<>();

    FileVariables(List<Layer> layers) {
        this.layers = List.copyOf(layers);
    }

    /// @param replaced wins over the layers where one value refers to another
    FileVariables replacing(Function<String, Optional<String>> replaced) {
        Layer first =
                (name, all) ->
                        all.isNested()
                                ? replaced.apply(name).map(value -> value)
                                : Optional.empty();
        return new FileVariables(Stream.concat(Stream.of(first), layers.stream()).toList());
    }

    /// Whether the current lookup is for a reference in another value.
    private synchronized boolean isNested() {
        return depth > 1;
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

    /// The key `env_file`. Its values refer to other variables as those of {@link #inline} do.
    static Layer files(Supplier<List<Path>> files) {
        return new Layer() {
            private @Nullable List<Path> listed;
            private final Map<List<Path>, Map<String, List<Scalar>>> read = new HashMap<>();

            @Override
            public synchronized Optional<Object> find(String name, FileVariables all) {
                if (listed == null) {
                    listed = files.get();
                }
                // Commands such as compose logs look up only these, and must work in a new clone.
                List<Path> paths =
                        name.startsWith("COMPOSE_")
                                ? listed.stream().filter(Files::exists).toList()
                                : listed;
                List<Scalar> values =
                        read.computeIfAbsent(paths, Interpolation::readDefinitions)
                                .getOrDefault(name, List.of());
                return values.isEmpty()
                        ? Optional.empty()
                        : Optional.of(all.fillLast(name, values));
            }
        };
    }

    /// @param reader is called once, when a variable is first needed
    static Layer lazy(Supplier<Map<String, String>> reader) {
        return new Layer() {
            private @Nullable Map<String, String> read;

            @Override
            public synchronized Optional<Object> find(String name, FileVariables all) {
                if (read == null) {
                    read = reader.get();
                }
                return Optional.ofNullable(read.get(name));
            }
        };
    }

    /// A value that refers to its own name gets the one before it.
    private String fillLast(String name, List<Scalar> values) {
        List<Scalar> earlier = values.subList(0, values.size() - 1);
        return Interpolation.fill(
                values.getLast(),
                other ->
                        other.equals(name) && !earlier.isEmpty()
                                ? nested(
                                        name,
                                        () -> Optional.of(counted(name, fillLast(name, earlier))))
                                : findText(other));
    }

    synchronized Optional<Object> find(String name) {
        if (depth > 0) {
            return nested(name, () -> search(name));
        }
        Optional<Object> value = found.get(name);
        if (value == null) {
            value = nested(name, () -> search(name));
            found.put(name, value);
        }
        return value;
    }

    private <T> T nested(String name, Supplier<T> lookup) {
        if (depth >= MAX_DEPTH) {
            throw exceeded(name, MAX_DEPTH + " levels of references");
        }
        if (++references > MAX_REFERENCES) {
            throw exceeded(name, MAX_REFERENCES + " references in all");
        }
        depth++;
        try {
            return lookup.get();
        } catch (LimitExceeded e) {
            throw depth == 1 ? refusal(name, e.limit) : e;
        } finally {
            depth--;
        }
    }

    private synchronized String counted(String name, String text) {
        characters += text.length();
        if (characters > MAX_CHARACTERS) {
            throw exceeded(name, MAX_CHARACTERS + " characters in all");
        }
        return text;
    }

    private RuntimeException exceeded(String name, String limit) {
        return depth == 0 ? refusal(name, limit) : new LimitExceeded(limit);
    }

    private static BeltException refusal(String name, String limit) {
        return new BeltException.InvalidInput(
                YamlProblem.BAD_VALUE, "the variable " + name + " exceeds the limit of " + limit);
    }

    /// Passes the nested references, each of which would add its place to a {@link BeltException}.
    private static final class LimitExceeded extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final String limit;

        LimitExceeded(String limit) {
            this.limit = limit;
        }
    }

    private Optional<Object> search(String name) {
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
                        return counted(name, text);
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
