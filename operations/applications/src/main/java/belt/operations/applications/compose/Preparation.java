package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.yaml.YamlExpansion;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlNode.Mapping;
import belt.core.yaml.YamlNode.Pair;
import belt.core.yaml.YamlNode.Scalar;
import belt.core.yaml.YamlNode.Sequence;
import belt.core.yaml.YamlProblem;
import belt.model.Dialect.Rule;
import belt.model.preview.Blank;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Expands a document: follows merge keys (`<<`) and fills variables into values. Every part keeps its place in the
/// file.
final class Preparation {
    private static final String RESET = "!reset";
    private static final Set<String> CLEARING = Set.of(RESET, "!override");

    /// `docker compose` reads them as switches, and writes those in small letters.
    private static final Set<String> SWITCHES = Set.of("True", "TRUE", "False", "FALSE");

    /// It reads these as points in time, and writes them in Go's way, which is imitated for dates and UTC.
    private static final Pattern TIME =
            Pattern.compile("\\d{4}-\\d\\d?-\\d\\d?([Tt ]\\d\\d?:\\d\\d?:\\d.*)?");

    private final Project project;

    private final YamlExpansion expansion = new YamlExpansion(this::scalar);

    /// The prepared scalars into which a variable without a value was filled, with their {@link Blank#text}.
    private final IdentityHashMap<YamlNode, String> gapped = new IdentityHashMap<>();

    Preparation(Project project) {
        this.project = project;
    }

    /// The document without its extensions (`x-…`), whose content counts where it is referenced.
    YamlNode document(YamlNode root) {
        return withBlanksNoted(expansion.document(root));
    }

    /// The keys of a prepared document that are tagged `!reset` or `!override`, and so cancel what files before it say.
    static List<List<String>> cleared(YamlNode node) {
        var paths = new ArrayList<List<String>>();
        if (node instanceof Mapping mapping) {
            for (Pair pair : mapping.pairs()) {
                List<List<String>> below =
                        CLEARING.contains(pair.tag()) ? List.of(List.of()) : cleared(pair.value());
                below.forEach(path ->
                        paths.add(Stream.concat(Stream.of(pair.name()), path.stream()).toList()));
            }
        }
        return paths;
    }

    /// A prepared document without what is tagged `!reset`.
    static YamlNode withoutReset(YamlNode node) {
        return switch (node) {
            case Mapping mapping ->
                    new Mapping(
                            mapping.place(),
                            mapping.key(),
                            mapping.pairs().stream()
                                    .filter(pair -> !pair.tag().equals(RESET))
                                    .map(pair -> new Pair(pair.key(), withoutReset(pair.value())))
                                    .toList());
            case Sequence list ->
                    new Sequence(
                            list.place(),
                            list.key(),
                            list.items().stream()
                                    .filter(item ->
                                            !(item instanceof Scalar scalar
                                                    && scalar.tag().equals(RESET)))
                                    .map(Preparation::withoutReset)
                                    .toList());
            case Scalar scalar -> scalar;
        };
    }

    YamlNode of(YamlNode node) {
        return withBlanksNoted(expansion.of(node));
    }

    private YamlNode withBlanksNoted(YamlNode prepared) {
        if (!gapped.isEmpty()) {
            noteBlanks(prepared, Collections.newSetFromMap(new IdentityHashMap<>()));
        }
        return prepared;
    }

    private void noteBlanks(YamlNode node, Set<YamlNode> visited) {
        if (node instanceof Mapping mapping && visited.add(node)) {
            for (Pair pair : mapping.pairs()) {
                YamlNode value = pair.value();
                noteBlanks(
                        pair.name(),
                        value instanceof Sequence list ? list.items() : List.of(value));
                noteBlanks(value, visited);
            }
        }
    }

    private void noteBlanks(String key, List<YamlNode> items) {
        if (items.stream().noneMatch(gapped::containsKey)) {
            return;
        }
        List<String> texts =
                items.stream()
                        .map(item ->
                                gapped.getOrDefault(
                                        item, item instanceof Scalar scalar ? scalar.text() : ""))
                        .toList();
        Set<Blank> blanks = project.findings().variableUse().blanks();
        if (key.equals("environment")) {
            texts.stream()
                    .map(text -> text.split("=", 2))
                    .filter(entry -> entry.length == 2 && entry[1].contains(Blank.GAP))
                    .forEach(entry -> blanks.add(new Blank(entry[0], entry[1])));
        } else {
            blanks.add(new Blank(key, String.join(" ", texts)));
        }
    }

    /// Errors do not repeat the text itself: it may hold a password.
    private Scalar scalar(Scalar scalar) {
        if (project.dialect().has(Rule.NORMALIZED_SCALARS)
                && scalar.plain()
                && SWITCHES.contains(scalar.text())) {
            return scalar.quoted(scalar.text().toLowerCase(Locale.ROOT));
        }
        if (project.dialect().has(Rule.NORMALIZED_SCALARS)
                && scalar.plain()
                && TIME.matcher(scalar.text()).matches()) {
            return scalar.quoted(goTime(scalar.text()));
        }
        if (scalar.text().indexOf('$') < 0) {
            return scalar;
        }
        try {
            String filled = project.variables().fill(scalar.text());
            if (scalar.text().contains("$HOME") || scalar.text().contains("${HOME")) {
                project.findings()
                        .places()
                        .put(BindConverter.homeKey(filled.split(":", 2)[0]), scalar.where());
            }
            if (scalar.text().startsWith("$PWD/") || scalar.text().startsWith("${PWD}")) {
                project.findings()
                        .places()
                        .put(BindConverter.pwdKey(filled.split(":", 2)[0]), scalar.where());
            }
            Scalar made = scalar.quoted(filled);
            String withGaps = project.variables().fill(scalar.text(), Blank.GAP);
            if (!withGaps.equals(filled)) {
                gapped.put(made, withGaps);
            }
            return made;
        } catch (BeltException.InvalidInput e) {
            throw scalar.bad(e.code(), String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw scalar.bad(YamlProblem.BAD_VALUE, String.valueOf(e.getMessage()));
        }
    }

    private static String goTime(String text) {
        return text.contains(":")
                ? text.replaceFirst("(?:[Tt]([\\d:.]+)Z| ([\\d:.]+))$", " $1$2 +0000 UTC")
                : text + " 00:00:00 +0000 UTC";
    }
}
