package belt.core.yaml;

import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.ProblemCode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A node of a YAML document, with its position. An alias yields the same object as its anchor: code that remembers
/// nodes must compare them by identity, since a few lines may stand for a million values.
public sealed interface YamlNode {
    /// Texts that are read as null where a value is optional.
    Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    Place place();

    /// The key of this node; empty for the whole document.
    String key();

    /// The same node with another key.
    YamlNode below(String key);

    /// @param text as written, without its quotes
    /// @param plain whether it is unquoted, so that YAML may read it as a number
    /// @param tag the type that YAML detects, `tag:yaml.org,2002:int`, or the explicit tag, `!vault`
    record Scalar(Place place, String key, String text, boolean plain, String tag)
            implements YamlNode {
        static final String NULL = "tag:yaml.org,2002:null";
        private static final String COMPUTED = "belt:computed";

        @Override
        public Scalar below(String other) {
            return new Scalar(place, other, text, plain, tag);
        }

        /// Replaces the text with a quoted one, which is always read as text.
        public Scalar quoted(String other) {
            return new Scalar(place, key, other, false, tag);
        }

        /// Replaces the text with one that a template has produced. It can be a number or a boolean, but never null or a merge key.
        public Scalar computed(String other) {
            return new Scalar(
                    place,
                    key,
                    other,
                    plain && other.matches("true|false|0|-?[1-9][0-9]*"),
                    COMPUTED);
        }

        public boolean isComputed() {
            return tag.equals(COMPUTED);
        }
    }

    record Sequence(Place place, String key, List<YamlNode> items) implements YamlNode {
        public Sequence {
            items = List.copyOf(items);
        }

        @Override
        public Sequence below(String other) {
            return new Sequence(place, other, items);
        }
    }

    /// @param pairs in the file's order; a key may occur twice
    record Mapping(Place place, String key, List<Pair> pairs) implements YamlNode {
        public Mapping {
            pairs = List.copyOf(pairs);
        }

        @Override
        public Mapping below(String other) {
            return new Mapping(place, other, pairs);
        }

        /// The value of a key; null if the key is not there.
        public @Nullable YamlNode get(String name) {
            return find(name).map(Pair::value).orElse(null);
        }

        /// The position of a key; the mapping's own position if the key is missing.
        public Place placeOf(String name) {
            return find(name).map(pair -> pair.key().place()).orElse(place);
        }

        private Optional<Pair> find(String name) {
            return pairs.stream().filter(pair -> pair.name().equals(name)).findFirst();
        }
    }

    /// A key with its value.
    ///
    /// @param tag one of the application's own in front of the value, `!reset`; else empty
    record Pair(YamlNode key, YamlNode value, String tag) {
        public Pair(YamlNode key, YamlNode value) {
            this(key, value, "");
        }

        /// The key's text; empty if it is not a text.
        public String name() {
            return key instanceof Scalar scalar ? scalar.text() : "";
        }

        /// Whether it is `<<`, which merges the pairs of another mapping.
        public boolean merges() {
            return key instanceof Scalar scalar && scalar.plain() && scalar.text().equals("<<");
        }
    }

    /// Reads a document.
    ///
    /// @param file the name of the file in messages
    /// @throws BeltException.InvalidInput with the line and the column of the syntax error
    static YamlNode read(String file, String text) {
        try {
            return YamlComposer.compose(file, text);
        } catch (YamlComposer.Broken e) {
            throw invalid(e);
        }
    }

    /// As {@link #read}, for a text of one or more documents.
    static List<YamlNode> readAll(String file, String text) {
        try {
            return YamlComposer.composeAll(file, text);
        } catch (YamlComposer.Broken e) {
            throw invalid(e);
        }
    }

    private static BeltException invalid(YamlComposer.Broken e) {
        var problem =
                new BeltException.InvalidInput(
                        YamlProblem.BROKEN_YAML, e.place() + ": " + e.getMessage(), e);
        return e.snippet().isEmpty() ? problem : problem.withDetail(e.snippet());
    }

    /// The entries of a mapping, in the file's order.
    ///
    /// @param known the allowed keys; empty = any
    default Map<String, YamlNode> entries(Collection<String> known) {
        return entriesBesides("", known);
    }

    /// As {@link #entries}, without the keys that start with `beginning` and are not known; an empty one excludes none.
    default Map<String, YamlNode> entriesBesides(String beginning, Collection<String> known) {
        if (!(this instanceof Mapping mapping)) {
            throw bad(YamlProblem.BAD_VALUE, "expected a mapping, found " + kind());
        }
        var entries = new LinkedHashMap<String, YamlNode>();
        for (Pair pair : mapping.pairs()) {
            String name = pair.key().text();
            if (!beginning.isEmpty() && name.startsWith(beginning) && !known.contains(name)) {
                continue;
            }
            if (!known.isEmpty() && !known.contains(name)) {
                String hint = Nearest.hint(name, known);
                throw pair.key()
                        .bad(YamlProblem.UNKNOWN_KEY, "unknown key " + name)
                        .withDetail(
                                hint.isEmpty() ? "valid keys: " + String.join(", ", known) : hint);
            }
            if (entries.containsKey(name)) {
                throw pair.key().bad(YamlProblem.BAD_VALUE, "duplicate key \"" + name + "\"");
            }
            entries.put(name, pair.value().below(name));
        }
        return entries;
    }

    /// The elements of a list; a single value counts as a list of one.
    default List<YamlNode> elements() {
        return switch (this) {
            case Sequence list -> list.items().stream().map(each -> each.below(key())).toList();
            case Scalar scalar -> scalar.tag().equals(Scalar.NULL) ? List.of() : List.of(this);
            case Mapping _ -> throw bad(YamlProblem.BAD_VALUE, "expected a list, found " + kind());
        };
    }

    default boolean isMapping() {
        return this instanceof Mapping;
    }

    default boolean isList() {
        return this instanceof Sequence;
    }

    /// Whether the value is missing, `null` or `~`.
    default boolean isNull() {
        return this instanceof Scalar scalar
                && (scalar.tag().equals(Scalar.NULL)
                        || scalar.plain() && NULLS.contains(scalar.text()));
    }

    /// Whether it is an unquoted scalar, which YAML may read as a number.
    default boolean isPlain() {
        return this instanceof Scalar scalar && scalar.plain();
    }

    /// A scalar as it is written.
    default String text() {
        if (this instanceof Scalar scalar) {
            return scalar.text();
        }
        throw bad(YamlProblem.BAD_VALUE, "expected a string, found " + kind());
    }

    /// Converts a scalar; errors of the reader are reported with this position.
    default <T> T read(Function<String, T> reader) {
        String text = text();
        try {
            return reader.apply(text);
        } catch (BeltException.InvalidInput e) {
            var problem =
                    new BeltException.InvalidInput(e.code(), place() + ": " + e.getMessage(), e);
            e.detail().ifPresent(problem::withDetail);
            e.remedy().ifPresent(problem::withRemedy);
            throw problem;
        } catch (IllegalArgumentException e) {
            String label = key().isEmpty() ? "the value" : key();
            throw bad(YamlProblem.BAD_VALUE, label + " is '" + text + "', " + e.getMessage());
        }
    }

    /// A whole number within bounds.
    default int number(int least, int most) {
        return read(text -> {
            int value;
            try {
                value = Integer.parseInt(text);
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("not a whole number", e);
            }
            if (value < least || value > most) {
                throw new IllegalArgumentException("not a number from " + least + " to " + most);
            }
            return value;
        });
    }

    /// A mapping of texts, or a list of `key=value`.
    default Map<String, String> texts() {
        var texts = new LinkedHashMap<String, String>();
        if (isMapping()) {
            entries(List.of()).forEach((name, value) -> texts.put(name, value.text()));
            return texts;
        }
        for (YamlNode element : elements()) {
            String text = element.text();
            int at = text.indexOf('=');
            if (at < 1) {
                throw element.bad(
                        YamlProblem.BAD_VALUE, "'" + text + "' is not in the form key=value");
            }
            texts.put(text.substring(0, at), text.substring(at + 1));
        }
        return texts;
    }

    private String kind() {
        return switch (this) {
            case Mapping _ -> "a mapping";
            case Sequence _ -> "a list";
            case Scalar _ -> "a string";
        };
    }

    /// `file:line:column`.
    default String where() {
        return place().toString();
    }

    default BeltException bad(ProblemCode code, String what) {
        return place().wrong(code, what);
    }

    /// A required entry.
    ///
    /// @param entries the entries of this mapping
    default YamlNode require(Map<String, YamlNode> entries, String name) {
        return Optional.ofNullable(entries.get(name))
                .orElseThrow(() -> bad(YamlProblem.MISSING_KEY, "the key " + name + " is missing"));
    }
}
