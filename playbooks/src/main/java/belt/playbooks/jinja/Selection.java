package belt.playbooks.jinja;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The filters that apply another filter, or a test, to each item of a list.
final class Selection {
    private Selection() {}

    static List<@Nullable Object> apply(String name, List<@Nullable Object> items, Given given) {
        if (name.equals("map")) {
            return mapped(items, given);
        }
        boolean byAttribute = name.endsWith("attr");
        List<@Nullable Object> words = given.rest();
        if (byAttribute && words.isEmpty()) {
            throw given.wrong("needs the name of an attribute");
        }
        List<@Nullable Object> test = byAttribute ? words.subList(1, words.size()) : words;
        boolean wanted = name.startsWith("select");
        var chosen = new ArrayList<@Nullable Object>();
        for (Object item : items) {
            Object value =
                    byAttribute
                            ? Evaluator.attribute(item, words.getFirst(), given.offset())
                            : item;
            if (holds(value, test, given) == wanted) {
                chosen.add(item);
            }
        }
        return chosen;
    }

    /// @param test its name and its arguments; empty for the value's own truth
    private static boolean holds(@Nullable Object value, List<@Nullable Object> test, Given given) {
        if (test.isEmpty()) {
            return !(value instanceof Evaluator.Undefined) && Values.truth(value);
        }
        String name = String.valueOf(test.getFirst());
        Tests.requireKnown(name, given.offset());
        return Tests.holds(name, value, test.subList(1, test.size()), given.offset());
    }

    private static List<@Nullable Object> mapped(List<@Nullable Object> items, Given given) {
        var mapped = new ArrayList<@Nullable Object>();
        Object path = given.get("attribute");
        if (path == null && given.rest().isEmpty()) {
            throw given.wrong("needs a filter or attribute='…'");
        }
        for (Object item : items) {
            if (path == null) {
                mapped.add(
                        Filters.apply(
                                String.valueOf(given.rest().getFirst()),
                                item,
                                given.rest().subList(1, given.rest().size()),
                                Map.of(),
                                given.offset()));
                continue;
            }
            Object value = Evaluator.attribute(item, path, given.offset());
            boolean missing = value instanceof Evaluator.Undefined && given.has("default");
            mapped.add(missing ? given.get("default") : value);
        }
        return mapped;
    }

    /// Rejects an unknown filter or test that one of these filters names by a literal.
    static void requireKnown(String filter, List<Expr> arguments) {
        int at = filter.endsWith("attr") ? 1 : 0;
        if (arguments.size() > at
                && arguments.get(at) instanceof Expr.Literal(int offset, String name)) {
            switch (filter) {
                case "map" -> Filters.requireKnown(name, offset);
                case "select", "reject", "selectattr", "rejectattr" ->
                        Tests.requireKnown(name, offset);
                default -> {}
            }
        }
    }
}
