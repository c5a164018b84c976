package belt.operations.applications.compose;

import belt.core.ByteSize;
import belt.core.Durations;
import belt.core.NaturalOrder;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads one kind of value into its long form, which is made of texts, whole numbers, fractions, switches, lists and maps. Where
/// a compose file allows a short form, the result does not tell which one was written.
@FunctionalInterface
interface Shape {
    Object read(YamlNode part);

    /// Marks a known key that a stack ignores.
    enum Ignored {
        HERE
    }

    Shape IGNORED = _ -> Ignored.HERE;

    Shape TEXT = ScalarText::of;

    Shape FLAG =
            part ->
                    part.read(text ->
                            switch (text.toLowerCase(Locale.ROOT)) {
                                case "true", "yes", "on", "y" -> true;
                                case "false", "no", "off", "n" -> false;
                                default ->
                                        throw new IllegalArgumentException(
                                                "expected true or false");
                            });

    Shape NUMBER = part -> part.read(text -> whole(text));

    /// A whole number from zero on.
    Shape COUNT =
            part ->
                    part.read(text -> {
                        long count = whole(text);
                        if (count < 0) {
                            throw new IllegalArgumentException("must not be negative");
                        }
                        return count;
                    });

    Shape FRACTION =
            part ->
                    part.read(text -> {
                        try {
                            return Double.parseDouble(text);
                        } catch (NumberFormatException e) {
                            throw new IllegalArgumentException("expected a number", e);
                        }
                    });

    /// As written, once it is known to be a duration.
    Shape DURATION =
            part ->
                    part.read(text -> {
                        Durations.parse(text);
                        return text;
                    });

    /// As written, once it is known to be a size.
    Shape SIZE =
            part ->
                    part.read(text -> {
                        ByteSize.parse(text);
                        return text;
                    });

    Shape CPUS =
            part ->
                    part.read(text -> {
                        try {
                            if (new BigDecimal(text).signum() >= 0) {
                                return text;
                            }
                        } catch (NumberFormatException _) {
                            // reported below
                        }
                        throw new IllegalArgumentException("expected a number of CPUs");
                    });

    /// A file's rights, octal whether a zero leads or quotes are around it.
    Shape RIGHTS =
            part ->
                    part.read(text -> {
                        boolean octal =
                                !part.isPlain() && text.matches("[0-7]+") || text.startsWith("0");
                        long rights = octal ? octal(text) : whole(text);
                        if (rights < 0 || rights > 07777) {
                            throw new IllegalArgumentException(
                                    "expected a file mode, such as 0440");
                        }
                        return rights;
                    });

    /// A list of texts; a single one counts as a list.
    Shape TEXTS = part -> part.elements().stream().map(ScalarText::of).toList();

    /// A list, or a text that is yet to be split.
    Shape WORDS = part -> part.isList() ? TEXTS.read(part) : part.read(CommandWords::of);

    /// Names and texts, or a list of `NAME=text`; a name alone has an empty text.
    Shape LABELS =
            part -> {
                var labels = new TreeMap<String, Object>();
                pairs(part).forEach((name, text) -> labels.put(name, text == null ? "" : text));
                return labels;
            };

    /// As {@link #LABELS}, where a name alone has no value at all.
    Shape VARIABLES = Shape::pairs;

    /// One of some words.
    static Shape oneOf(String... words) {
        return part ->
                part.read(text -> {
                    if (!List.of(words).contains(text)) {
                        throw new IllegalArgumentException(
                                "expected one of " + String.join(", ", words));
                    }
                    return text;
                });
    }

    /// A list of things of one shape.
    static Shape list(Shape each) {
        return part -> part.elements().stream().map(each::read).toList();
    }

    /// Things of one shape by names that the operator chooses. A name alone has all defaults.
    static Shape named(Shape each) {
        return part -> {
            var all = new LinkedHashMap<String, Object>();
            part.entries(List.of())
                    .forEach((name, value) ->
                            all.put(name, value.isNull() ? Map.of() : each.read(value)));
            return all;
        };
    }

    /// Known keys; one without a value counts as left out, any other that begins with `x-` is ignored.
    static Shape keys(Map<String, Shape> shapes) {
        return part -> {
            var all = new LinkedHashMap<String, Object>();
            var known = new ArrayList<>(shapes.keySet());
            known.sort(NaturalOrder.INSTANCE);
            YamlNode misplaced =
                    part instanceof YamlNode.Mapping keys ? keys.get(ExtensionKeys.KEY) : null;
            if (misplaced != null && !known.contains(ExtensionKeys.KEY)) {
                throw misplaced.bad(
                        YamlProblem.UNKNOWN_KEY,
                        ExtensionKeys.KEY + " must be directly under a service or a volume");
            }
            part.entriesBesides("x-", known)
                    .forEach((name, value) -> {
                        Shape shape = shapes.get(name);
                        if (shape != null && !value.isNull()) {
                            all.put(name, shape.read(value));
                        }
                    });
            return all;
        };
    }

    private static Map<String, @Nullable Object> pairs(YamlNode part) {
        var pairs = new TreeMap<String, @Nullable Object>();
        if (part.isMapping()) {
            part.entries(List.of())
                    .forEach((name, value) ->
                            pairs.put(name, value.isNull() ? null : ScalarText.of(value)));
            return pairs;
        }
        for (YamlNode element : part.elements()) {
            if (element.isMapping()) {
                throw element.bad(
                                YamlProblem.BAD_VALUE,
                                "a list item cannot have the form NAME: VALUE")
                        .withDetail(
                                "use NAME=VALUE in a list, or remove the hyphens to use a mapping");
            }
            String text = element.text();
            int equals = text.indexOf('=');
            if (equals == 0) {
                throw element.bad(YamlProblem.BAD_VALUE, "missing variable name before =");
            }
            pairs.put(
                    equals < 0 ? text : text.substring(0, equals),
                    equals < 0 ? null : text.substring(equals + 1));
        }
        return pairs;
    }

    private static long whole(String text) {
        try {
            return ScalarText.whole(text.replace("_", "")).longValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException("expected an integer", e);
        }
    }

    static long octal(String text) {
        try {
            return Long.parseLong(text.replaceFirst("^0[oO]", ""), 8);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("expected a file mode, such as 0440", e);
        }
    }
}
