package belt.playbooks.jinja;

import belt.core.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The methods of Python's texts, lists and dictionaries that playbooks commonly use.
final class Methods {
    private static final Pattern LETTERS = Pattern.compile("\\p{L}+");

    private static final Set<String> NAMES =
            Set.of(
                    "strip",
                    "lstrip",
                    "rstrip",
                    "lower",
                    "upper",
                    "capitalize",
                    "title",
                    "replace",
                    "split",
                    "splitlines",
                    "join",
                    "startswith",
                    "endswith",
                    "find",
                    "rfind",
                    "count",
                    "isdigit",
                    "format",
                    "get",
                    "items",
                    "keys",
                    "values",
                    "index");
    private static final Pattern FIELD = Pattern.compile("\\{\\{|}}|\\{([^{}]*)}");

    private Methods() {}

    /// Rejects a method that no type has, naming the nearest known one.
    static void requireKnown(String name, int offset) {
        if (!NAMES.contains(name)) {
            String hint = Nearest.hint(name, NAMES);
            throw JinjaException.unsupported(
                    offset,
                    "the method '" + name + "'" + (hint.isEmpty() ? "" : " (" + hint + ")"));
        }
    }

    static @Nullable Object apply(
            Expr.Call call, @Nullable Object of, List<@Nullable Object> arguments) {
        return switch (of) {
            case Map<?, ?> map -> ofMap(call, map, arguments);
            case List<?> list when arguments.size() == 1 ->
                    ofList(call, list, arguments.getFirst());
            case String text -> ofText(call, text, arguments);
            case null, default -> throw noMethod(call, of);
        };
    }

    private static @Nullable Object ofText(
            Expr.Call call, String text, List<@Nullable Object> arguments) {
        String name = call.method();
        return switch (name) {
            case "strip" -> Filters.apply("trim", text, arguments, Map.of(), call.offset());
            // unlike the filter, it begins a word after anything but a letter
            case "title" ->
                    LETTERS.matcher(text)
                            .replaceAll(word ->
                                    String.valueOf(
                                            Filters.apply(
                                                    "capitalize",
                                                    word.group(),
                                                    arguments,
                                                    Map.of(),
                                                    call.offset())));
            case "lower", "upper", "capitalize", "replace", "split" ->
                    Filters.apply(name, text, arguments, Map.of(), call.offset());
            case "format" -> format(call, text, arguments);
            default ->
                    switch (arguments.size()) {
                        case 0 -> alone(call, text);
                        case 1 -> with(call, text, arguments.getFirst());
                        default -> throw noMethod(call, text);
                    };
        };
    }

    private static Object alone(Expr.Call call, String text) {
        return switch (call.method()) {
            case "lstrip" -> text.stripLeading();
            case "rstrip" -> text.stripTrailing();
            case "splitlines" -> text.lines().toList();
            case "isdigit" -> !text.isEmpty() && text.codePoints().allMatch(Character::isDigit);
            default -> throw noMethod(call, text);
        };
    }

    private static @Nullable Object with(Expr.Call call, String text, @Nullable Object argument) {
        String name = call.method();
        if (name.equals("join")) {
            return Filters.apply("join", argument, List.of(text), Map.of(), call.offset());
        }
        if (name.endsWith("swith") && argument instanceof List<?> several) {
            return several.stream().anyMatch(each -> Values.truth(with(call, text, each)));
        }
        if (!(argument instanceof String part)) {
            throw noMethod(call, text);
        }
        return switch (name) {
            case "startswith" -> text.startsWith(part);
            case "endswith" -> text.endsWith(part);
            case "find" -> (long) text.indexOf(part);
            case "rfind" -> (long) text.lastIndexOf(part);
            case "count" -> Pattern.compile(part, Pattern.LITERAL).matcher(text).results().count();
            case "lstrip" -> text.substring(leading(text, part));
            case "rstrip" ->
                    text.substring(
                            0,
                            text.length()
                                    - leading(new StringBuilder(text).reverse().toString(), part));
            default -> throw noMethod(call, text);
        };
    }

    /// How many characters at the start of a text are among these.
    private static int leading(String text, String characters) {
        return (int) text.chars().takeWhile(c -> characters.indexOf(c) >= 0).count();
    }

    /// The fields `{}` and `{0}`, with a form for numbers as in `{:03d}` and `{:.1f}`.
    private static String format(Expr.Call call, String text, List<@Nullable Object> values) {
        var out = new StringBuilder();
        Matcher field = FIELD.matcher(text);
        int next = 0;
        while (field.find()) {
            if (field.group(1) == null) {
                field.appendReplacement(out, field.group().substring(1));
                continue;
            }
            if (!field.group(1).matches("\\d{0,3}(:\\d{0,3}(\\.\\d{1,2})?[dfxX])?")) {
                throw JinjaException.unsupported(
                        call.offset(), "'" + field.group() + "' in a format");
            }
            String[] parts = field.group(1).split(":", 2);
            int index = parts[0].isEmpty() ? next++ : Integer.parseInt(parts[0]);
            if (index >= values.size()) {
                throw JinjaException.wrong(call.offset(), "no value for '" + field.group() + "'");
            }
            String form = parts.length == 2 ? "%" + parts[1] : "%s";
            field.appendReplacement(
                    out,
                    Matcher.quoteReplacement(
                            PythonFormat.of(
                                    call.offset(), form, values.subList(index, index + 1))));
        }
        return field.appendTail(out).toString();
    }

    private static Object ofList(Expr.Call call, List<?> list, @Nullable Object wanted) {
        int[] places =
                IntStream.range(0, list.size())
                        .filter(i -> Values.equal(list.get(i), wanted))
                        .toArray();
        if (call.method().equals("count")) {
            return (long) places.length;
        }
        if (!call.method().equals("index")) {
            throw noMethod(call, list);
        }
        if (places.length == 0) {
            throw JinjaException.wrong(
                    call.offset(), Values.repr(wanted, call.offset()) + " is not in the list");
        }
        return (long) places[0];
    }

    private static @Nullable Object ofMap(
            Expr.Call call, Map<?, ?> map, List<@Nullable Object> arguments) {
        if (call.method().equals("get") && !arguments.isEmpty()) {
            Object key = arguments.getFirst();
            boolean there = key != null && map.containsKey(key);
            return there ? map.get(key) : arguments.size() > 1 ? arguments.get(1) : null;
        }
        if (!arguments.isEmpty()) {
            throw noMethod(call, map);
        }
        return switch (call.method()) {
            case "items" -> Values.pairs(map);
            case "keys" -> List.copyOf(map.keySet());
            case "values" -> new ArrayList<>(map.values());
            default -> throw noMethod(call, map);
        };
    }

    private static JinjaException noMethod(Expr.Call call, @Nullable Object of) {
        return JinjaException.unsupported(
                call.offset(), "the method " + call.method() + " of " + Values.kind(of));
    }
}
