package belt.operations.applications.compose;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Writes maps, lists and texts as YAML in the many ways in which people do.
final class YamlStyles {
    /// A scalar that is written as it is: a number, a switch, nothing.
    record Plain(String text) {}

    record Tagged(String tag, Object value) {}

    private final Dice dice;

    /// The lines that define anchors.
    private final List<String> anchors = new ArrayList<>();

    private final String prefix;
    private final boolean tabs;

    YamlStyles(Dice dice) {
        this.dice = dice;
        this.prefix = "a" + dice.upTo(1000) + "_";
        this.tabs = dice.chance(15);
    }

    String document(Map<String, Object> content) {
        String body = dice.chance(5) ? flow(content) + "\n" : block(content, "");
        String text =
                (dice.chance(20)
                                ? dice.of(
                                        List.of(
                                                "---\n",
                                                "# ours\n---\n",
                                                "--- # one\n",
                                                "%YAML 1.1\n---\n"))
                                : "")
                        + String.join("", anchors)
                        + body
                        + (dice.chance(10) ? dice.of(List.of("...\n", "\n\n", "# end")) : "");
        return dice.chance(8) ? text.replace("\n", "\r\n") : text;
    }

    private String block(Object value, String indent) {
        var text = new StringBuilder();
        if (value instanceof Map<?, ?> map) {
            var own = new LinkedHashMap<Object, Object>(map);
            if (dice.chance(6)) {
                var shared = new LinkedHashMap<>();
                map.forEach((key, each) -> {
                    if (dice.chance(50) && !isTagged(each)) {
                        shared.put(key, own.remove(key));
                    }
                });
                text.append(indent).append("<<: ").append(alias(shared)).append('\n');
            }
            own.forEach((key, each) ->
                    text.append(indent)
                            .append(scalar(key))
                            .append(':')
                            .append(below(each, indent)));
        } else {
            ((List<?>) value)
                    .forEach(each ->
                            text.append(indent)
                                    .append('-')
                                    .append(below(each, indent).replaceFirst("^ \\t", " ")));
        }
        return text.toString();
    }

    private String below(Object value, String indent) {
        if (value instanceof Tagged(String tag, Object inner)) {
            return " "
                    + tag
                    + (dice.chance(50) || !isFilled(inner)
                            ? " " + flow(inner) + "\n"
                            : "\n" + block(inner, indent + "  "));
        }
        String gap =
                tabs && dice.chance(30) && !(value instanceof List<?> || value instanceof Map<?, ?>)
                        ? " \t"
                        : " ";
        String end =
                (tabs && dice.chance(30) ? "\t" : "") + (dice.chance(4) ? " # note" : "") + "\n";
        if (dice.chance(3) && !isTagged(value)) {
            return gap + alias(value) + end;
        }
        if (isFilled(value) && dice.chance(70)) {
            return end + block(value, indent + dice.of(List.of("  ", "    ")));
        }
        if (value instanceof String text
                && text.matches("\\S[^\\r]*")
                && !text.endsWith("\n")
                && dice.chance(6)) {
            return " |-\n"
                    + text.lines()
                            .map(line -> indent + "  " + line + "\n")
                            .collect(Collectors.joining());
        }
        return gap + flow(value) + end;
    }

    private static boolean isFilled(Object value) {
        return value instanceof Map<?, ?> map && !map.isEmpty()
                || value instanceof List<?> list && !list.isEmpty();
    }

    private String alias(Object value) {
        String name = prefix + anchors.size();
        anchors.add("x-" + name + ": &" + name + " " + flow(value) + "\n");
        return "*" + name;
    }

    private String flow(Object value) {
        String comma = tabs && dice.chance(30) ? dice.of(List.of(",\t", ",\t\t ")) : ", ";
        return switch (value) {
            case Tagged(String tag, Object inner) -> tag + " " + flow(inner);
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .map(each -> scalar(each.getKey()) + ": " + flow(each.getValue()))
                            .collect(Collectors.joining(comma, "{", "}"));
            case List<?> list ->
                    list.stream().map(this::flow).collect(Collectors.joining(comma, "[", "]"));
            default -> scalar(value);
        };
    }

    private String scalar(Object value) {
        if (value instanceof Plain(String text)) {
            return text;
        }
        String text = value.toString();
        if (text.matches("[a-z/][\\w./=-]+")
                && !text.matches("true|false|null|yes|no|on|off")
                && dice.chance(80)) {
            return text;
        }
        if (text.matches("[0-9][0-9.x]*") && dice.chance(10)) {
            return "!!str " + text;
        }
        return text.matches("[^\\r\\n]*") && dice.chance(50)
                ? "'" + text.replace("'", "''") + "'"
                : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    /// Compose loses a tag that stands within an anchor of an extension.
    private static boolean isTagged(Object value) {
        return value instanceof Tagged
                || value instanceof Map<?, ?> map
                        && map.values().stream().anyMatch(YamlStyles::isTagged);
    }
}
