package belt.templates;

import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.LimitedInput;
import belt.core.yaml.Place;
import belt.core.yaml.YamlComposer;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Mapping;
import belt.core.yaml.YamlNode.Pair;
import belt.core.yaml.YamlNode.Scalar;
import belt.core.yaml.YamlNode.Sequence;
import belt.core.yaml.YamlProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The output of a template, in which a word of letters and digits stands for each printed value. Not thread-safe.
final class RenderedYaml {
    /// Random, so that no template contains it.
    private final String marker =
            "v" + Integer.toString(ThreadLocalRandom.current().nextInt(1 << 26, 1 << 30), 36);

    private final Pattern placeholder = Pattern.compile(marker + "[0-9]+z");
    private final Map<String, String> placeholders = new HashMap<>();
    private final Map<String, String> values = new HashMap<>();
    private final StringBuilder text = new StringBuilder();
    private final List<Integer> lineStarts = new ArrayList<>(List.of(0));

    /// Where the output from an offset on was written. There is an entry for the start of every line and of every part.
    private final TreeMap<Integer, Place> origins = new TreeMap<>();

    private final IdentityHashMap<YamlNode, YamlNode> restored = new IdentityHashMap<>();
    private long size;

    void addText(String part, Place place) {
        size += part.length();
        if (size > LimitedInput.DEFINITION_BYTES) {
            throw place.wrong(
                    TemplateProblem.BROKEN,
                    "the result is larger than the limit of "
                            + new ByteSize(LimitedInput.DEFINITION_BYTES));
        }
        int start = text.length();
        origins.put(start, place);
        int line = place.line();
        for (int at = part.indexOf('\n'); at >= 0; at = part.indexOf('\n', at + 1)) {
            lineStarts.add(start + at + 1);
            origins.put(start + at + 1, new Place(place.file(), ++line, 1));
        }
        text.append(part);
    }

    /// Equal values get the same word, so that they can be part of an anchor and its aliases.
    void addValue(String value, Place place) {
        String word = placeholders.computeIfAbsent(value, _ -> marker + values.size() + "z");
        values.put(word, value);
        size += Math.max(0, value.length() - word.length());
        addText(word, place);
    }

    YamlNode parse(String file) {
        try {
            return restore(YamlComposer.compose(file, text.toString()));
        } catch (YamlComposer.Broken e) {
            String message = placeholder.matcher(String.valueOf(e.getMessage())).replaceAll("…");
            throw new BeltException.InvalidInput(
                    YamlProblem.BROKEN_YAML, origin(e.place()) + ": " + message, e);
        }
    }

    private Place origin(Place rendered) {
        int offset =
                lineStarts.get(Math.min(rendered.line(), lineStarts.size()) - 1)
                        + rendered.column()
                        - 1;
        Map.Entry<Integer, Place> part = origins.floorEntry(offset);
        if (part == null) {
            return rendered;
        }
        Place start = part.getValue();
        return new Place(start.file(), start.line(), start.column() + offset - part.getKey());
    }

    private YamlNode restore(YamlNode node) {
        YamlNode made = restored.get(node);
        if (made == null) {
            made =
                    switch (node) {
                        case Scalar scalar -> restore(scalar, "$$");
                        case Sequence list ->
                                new Sequence(
                                        origin(list.place()),
                                        list.key(),
                                        list.items().stream().map(this::restore).toList());
                        case Mapping mapping ->
                                new Mapping(
                                        origin(mapping.place()),
                                        mapping.key(),
                                        mapping.pairs().stream().map(this::restore).toList());
                    };
            restored.put(node, made);
        }
        return made;
    }

    private Pair restore(Pair pair) {
        return new Pair(
                pair.key() instanceof Scalar key ? restore(key, "$") : restore(pair.key()),
                restore(pair.value()),
                pair.tag());
    }

    /// @param dollar replaces each `$` of a value
    private Scalar restore(Scalar scalar, String dollar) {
        var moved =
                new Scalar(
                        origin(scalar.place()),
                        scalar.key(),
                        scalar.text(),
                        scalar.plain(),
                        scalar.tag());
        if (!scalar.text().contains(marker)) {
            return moved;
        }
        return moved.computed(
                placeholder
                        .matcher(scalar.text())
                        .replaceAll(word ->
                                Matcher.quoteReplacement(
                                        values.getOrDefault(word.group(), "")
                                                .replace("$", dollar))));
    }
}
