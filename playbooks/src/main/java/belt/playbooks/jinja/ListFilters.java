package belt.playbooks.jinja;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Filters of lists.
final class ListFilters {
    /// A result of `groupby`: a pair whose parts also have the names `grouper` and `list`.
    static final class Group extends AbstractList<@Nullable Object> {
        private final @Nullable Object key;
        private final List<@Nullable Object> members = new ArrayList<>();

        private Group(@Nullable Object key) {
            this.key = key;
        }

        @Override
        public @Nullable Object get(int index) {
            return Objects.checkIndex(index, 2) == 0 ? key : members;
        }

        @Override
        public int size() {
            return 2;
        }
    }

    private ListFilters() {}

    static @Nullable Object apply(String name, @Nullable Object of, Given given) {
        return switch (name) {
            case "length", "count" -> length(of, given);
            case "first", "last" -> end(of, given, name.equals("first"));
            case "join" -> join(items(of, given), given);
            case "list" -> items(of, given);
            case "reverse" ->
                    of instanceof String text
                            ? new StringBuilder(text).reverse().toString()
                            : items(of, given).reversed();
            case "sort" -> sort(items(of, given), given.get("attribute"), given);
            case "groupby" -> groups(items(of, given), given);
            case "product" -> product(of, given);
            case "unique" ->
                    unique(
                            items(of, given),
                            given.flag("case_sensitive", false),
                            given.get("attribute"),
                            given);
            case "flatten" ->
                    flatten(
                            items(of, given),
                            given.get("levels") == null ? -1 : given.number("levels", -1),
                            given.flag("skip_nulls", true));
            case "min", "max" -> extreme(items(of, given), given, name.equals("min"));
            case "sum" -> sum(items(of, given), given);
            case "zip" -> zip(items(of, given), given);
            default -> sets(name, items(of, given), items(given.require("b"), given), given);
        };
    }

    /// What Python's loops go through: a list's items, a dictionary's keys, a text's characters.
    static List<@Nullable Object> items(@Nullable Object value, Given given) {
        return switch (value) {
            case List<?> list -> new ArrayList<@Nullable Object>(list);
            case Map<?, ?> map -> new ArrayList<@Nullable Object>(map.keySet());
            case String text ->
                    text.codePoints()
                            .mapToObj(Character::toString)
                            .collect(Collectors.toCollection(ArrayList<@Nullable Object>::new));
            case null, default -> throw given.wrong("needs a list, not " + Values.kind(value));
        };
    }

    private static Long length(@Nullable Object value, Given given) {
        return switch (value) {
            case String s -> (long) s.codePointCount(0, s.length());
            case Collection<?> c -> (long) c.size();
            case Map<?, ?> m -> (long) m.size();
            case null, default ->
                    throw JinjaException.wrong(
                            given.offset(), Values.kind(value) + " has no length");
        };
    }

    private static @Nullable Object end(@Nullable Object value, Given given, boolean first) {
        List<@Nullable Object> items = items(value, given);
        if (items.isEmpty()) {
            return new Evaluator.Undefined(given.offset(), "the list is empty");
        }
        return first ? items.getFirst() : items.getLast();
    }

    private static String join(List<@Nullable Object> items, Given given) {
        Object path = given.get("attribute");
        return items.stream()
                .map(item -> path == null ? item : Evaluator.attribute(item, path, given.offset()))
                .map(item -> Values.print(Evaluator.defined(item), given.offset()))
                .collect(Collectors.joining(Values.print(given.get("d", ""), given.offset())));
    }

    /// Jinja compares texts without regard to case unless told otherwise, and its sort is stable.
    static List<@Nullable Object> sort(
            List<@Nullable Object> items, @Nullable Object path, Given given) {
        Comparator<@Nullable Object> order =
                order(path, given.flag("case_sensitive", false), given);
        boolean reverse = given.flag("reverse", false);
        items.sort(reverse ? Collections.reverseOrder(order) : order);
        return items;
    }

    private static Comparator<@Nullable Object> order(
            @Nullable Object path, boolean caseSensitive, Given given) {
        return (a, b) -> {
            Object left = path == null ? a : Evaluator.attribute(a, path, given.offset());
            Object right = path == null ? b : Evaluator.attribute(b, path, given.offset());
            return Arithmetic.order(
                    given.offset(),
                    "<",
                    folded(Evaluator.defined(left), caseSensitive),
                    folded(Evaluator.defined(right), caseSensitive));
        };
    }

    private static @Nullable Object folded(@Nullable Object value, boolean caseSensitive) {
        return value instanceof String text && !caseSensitive
                ? text.toLowerCase(Locale.ROOT)
                : value;
    }

    private static List<@Nullable Object> unique(
            List<@Nullable Object> items,
            boolean caseSensitive,
            @Nullable Object path,
            Given given) {
        var seen = new ArrayList<@Nullable Object>();
        var unique = new ArrayList<@Nullable Object>();
        for (Object item : items) {
            Object key = path == null ? item : Evaluator.attribute(item, path, given.offset());
            Object folded = folded(Evaluator.defined(key), caseSensitive);
            if (!contains(seen, folded)) {
                seen.add(folded);
                unique.add(item);
            }
        }
        return unique;
    }

    private static boolean contains(List<@Nullable Object> items, @Nullable Object wanted) {
        return items.stream().anyMatch(item -> Values.equal(item, wanted));
    }

    /// @param levels how deep; negative for all
    private static List<@Nullable Object> flatten(List<?> items, int levels, boolean skipNulls) {
        var flat = new ArrayList<@Nullable Object>();
        for (Object item : items) {
            if (skipNulls && (item == null || item.equals("None") || item.equals("null"))) {
                continue;
            }
            if (item instanceof List<?> inner && levels != 0) {
                flat.addAll(flatten(inner, levels - 1, skipNulls));
            } else {
                flat.add(item);
            }
        }
        return flat;
    }

    private static @Nullable Object extreme(
            List<@Nullable Object> items, Given given, boolean least) {
        Comparator<@Nullable Object> order =
                order(given.get("attribute"), given.flag("case_sensitive", false), given);
        if (items.isEmpty()) {
            return new Evaluator.Undefined(given.offset(), "the list is empty");
        }
        Object best = items.getFirst();
        for (Object item : items) {
            int compared = order.compare(item, best);
            best = (least ? compared < 0 : compared > 0) ? item : best;
        }
        return best;
    }

    private static @Nullable Object sum(List<@Nullable Object> items, Given given) {
        Object path = given.get("attribute");
        Object sum = given.get("start", 0L);
        for (Object item : items) {
            Object part = path == null ? item : Evaluator.attribute(item, path, given.offset());
            sum = Arithmetic.apply(given.offset(), "+", sum, Evaluator.defined(part));
        }
        return sum;
    }

    private static List<@Nullable Object> zip(List<@Nullable Object> items, Given given) {
        var all = new ArrayList<List<@Nullable Object>>();
        all.add(items);
        given.rest().forEach(other -> all.add(items(other, given)));
        int shortest = all.stream().mapToInt(List::size).min().orElse(0);
        var zipped = new ArrayList<@Nullable Object>();
        for (int i = 0; i < shortest; i++) {
            var row = new ArrayList<@Nullable Object>();
            for (List<@Nullable Object> each : all) {
                row.add(each.get(i));
            }
            zipped.add(row);
        }
        return zipped;
    }

    private static List<@Nullable Object> sets(
            String name, List<@Nullable Object> a, List<@Nullable Object> b, Given given) {
        var left = new ArrayList<@Nullable Object>();
        var right = new ArrayList<@Nullable Object>();
        for (Object item : a) {
            boolean both = contains(b, item);
            if (name.equals("union") || both == name.equals("intersect")) {
                left.add(item);
            }
        }
        if (name.equals("union") || name.equals("symmetric_difference")) {
            b.stream().filter(item -> !contains(a, item)).forEach(right::add);
        }
        left.addAll(right);
        return unique(left, true, null, given);
    }

    private static List<Group> groups(List<@Nullable Object> items, Given given) {
        Object path = given.require("attribute");
        var groups = new ArrayList<Group>();
        for (Object item : sort(items, path, given)) {
            Object key = Evaluator.defined(Evaluator.attribute(item, path, given.offset()));
            if (groups.isEmpty()
                    || !Values.equal(folded(groups.getLast().key, false), folded(key, false))) {
                groups.add(new Group(key));
            }
            groups.getLast().members.add(item);
        }
        return groups;
    }

    private static List<List<@Nullable Object>> product(@Nullable Object first, Given given) {
        var factors = new ArrayList<@Nullable Object>(given.rest());
        factors.addFirst(first);
        List<List<@Nullable Object>> rows = List.of(new ArrayList<@Nullable Object>());
        for (Object factor : factors) {
            var longer = new ArrayList<List<@Nullable Object>>();
            for (List<@Nullable Object> row : rows) {
                for (Object item : items(factor, given)) {
                    longer.add(new ArrayList<@Nullable Object>(row));
                    longer.getLast().add(item);
                }
            }
            rows = longer;
        }
        return rows;
    }
}
