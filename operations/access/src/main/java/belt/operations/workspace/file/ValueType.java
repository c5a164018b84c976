package belt.operations.workspace.file;

import belt.core.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The values that a {@link Key} accepts. Any scalar may be quoted. Rules that involve several keys belong to the readers.
public sealed interface ValueType {
    enum Basic implements ValueType {
        /// Any scalar.
        STRING,
        /// `true` or `false`. The readers also accept other spellings, such as `yes` and `no`.
        BOOLEAN,
        /// An integer that is not negative.
        COUNT,
        /// A number that may have a fraction.
        NUMBER,
        /// For example, `1h30m`.
        DURATION,
        /// For example, `64mb`.
        SIZE,
        /// A map of strings, or a list of `KEY=VALUE`.
        PAIRS,
        /// A scalar, list or map.
        ANY
    }

    /// An integer between inclusive bounds.
    record Range(int min, int max) implements ValueType {
        public int read(YamlNode node) {
            return node.number(min, max);
        }
    }

    /// One of several words.
    record Choice(List<String> words) implements ValueType {
        public static Choice of(String... words) {
            return new Choice(List.of(words));
        }

        /// @throws IllegalArgumentException if the text is not one of the words
        public String parse(String text) {
            if (!words.contains(text)) {
                throw new IllegalArgumentException(
                        "expected "
                                + String.join(", ", words.subList(0, words.size() - 1))
                                + " or "
                                + words.getLast());
            }
            return text;
        }
    }

    /// A list. A single scalar counts as a list with one element.
    record ListOf(ValueType element) implements ValueType {}

    /// A map whose keys the user chooses.
    record MapOf(ValueType value) implements ValueType {}

    /// A map with known keys.
    record Section(List<Key> keys) implements ValueType {
        public static Section of(Key... keys) {
            return new Section(List.of(keys));
        }

        public Section plus(Section other) {
            var all = new ArrayList<>(keys);
            all.addAll(other.keys);
            return new Section(List.copyOf(all));
        }

        public List<String> names() {
            return keys.stream().map(Key::name).toList();
        }

        /// Returns the entries of a map in the file's order, and rejects unknown keys other than extensions (`x-…`).
        public Map<String, YamlNode> entries(YamlNode node) {
            return node.entriesBesides("x-", names());
        }

        /// Rejects a map that lacks a required key.
        public void requireKeys(YamlNode node) {
            for (Key key : keys) {
                if (key.required()) {
                    node.require(node.entries(List.of()), key.name());
                }
            }
        }
    }

    /// A service of a Compose file, with keys that are added to those of Compose or replace them.
    record ComposeService(Section own) implements ValueType {}

    /// A value with two forms. If only one of them is a map, it is the second.
    record OneOf(ValueType first, ValueType second) implements ValueType {}

    /// A value with its own reader, which may accept less than the type does.
    record Parsed(ValueType type, Function<YamlNode, Object> reader) implements ValueType {
        public static Parsed scalar(ValueType type, Function<String, Object> parser) {
            return new Parsed(type, node -> node.read(parser));
        }
    }
}
