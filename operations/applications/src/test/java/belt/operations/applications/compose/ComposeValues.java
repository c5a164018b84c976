package belt.operations.applications.compose;

import belt.operations.applications.compose.YamlStyles.Plain;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Draws the values of compose files, and files of variables.
///
/// @param classic whether to keep to what `docker stack deploy` takes
record ComposeValues(Dice dice, boolean classic) {
    /// Names that are also keys or prefixes of the specification.
    static final String NAMES =
            "web db a1 logging ports volumes secrets configs ulimits command test aliases image environment labels networks services deploy external name default x-one env_file extends build driver";

    private static final String VARIABLES = "SET EMPTY UNSET DOT QUOTED lower _A1";
    static final Plain NULL = new Plain("null");

    String variable() {
        // Compose takes a key with x- for an extension here too, and then makes a variable
        // "#extensions"
        return dice.word(dice.chance(70) ? VARIABLES : NAMES).replace("x-", "x_");
    }

    /// A text with signs that mean something to somebody.
    String text() {
        return String.join(
                "",
                dice.list(
                        3,
                        () ->
                                dice.chance(25)
                                        ? interpolation(2)
                                        : dice.of(
                                                List.of(
                                                        "one",
                                                        "two words",
                                                        "a=b",
                                                        "#",
                                                        " #x",
                                                        "it's",
                                                        "\"q\"",
                                                        "\\d",
                                                        "\\n",
                                                        "ä€😀",
                                                        "\t",
                                                        " ",
                                                        "a:b",
                                                        ": ",
                                                        "{{.Task.Slot}}",
                                                        "}",
                                                        "%",
                                                        "*",
                                                        "",
                                                        "line\nbreak",
                                                        "0x1F",
                                                        "010",
                                                        "~"))));
    }

    private String interpolation(int depth) {
        String name = dice.word(VARIABLES);
        String word =
                depth > 0 && dice.chance(15)
                        ? interpolation(depth - 1)
                        : dice.of(
                                List.of(
                                        "x",
                                        "",
                                        "a b",
                                        "a-b",
                                        "a:-b",
                                        "http://h:1/?q",
                                        "{x}",
                                        "{{.Node.ID}}",
                                        "#"));
        return switch (dice.upTo(classic ? 6 : 9)) {
            case 1 -> "$" + name;
            case 2 -> "${" + name + "}";
            case 3, 4 -> "${" + name + dice.word(":- -") + word + "}";
            case 5 -> dice.word("$$ $$SET $${SET} $$$SET");
            case 6 -> "${SET" + dice.word(":? ?") + "say it}";
            case 7, 8 -> "${" + name + dice.word(":+ +") + word + "}";
            default -> dice.of(List.of("$ ", "$1", "$(date)", "$-"));
        };
    }

    /// What stands behind the name of a variable or label.
    Object scalar() {
        if (dice.chance(65)) {
            return text();
        }
        return new Plain(
                dice.word(
                        "1 0 -5 +7 010 08 0o17 0x1F 0b11 1_000 1.10 1. .5 1e3 1.5e-7 123456789012 12345678.9 18446744073709551616 22:22 yes no On y null ~ Null"
                                + (dice.chance(classic ? 3 : 30)
                                        ? " true False TRUE 2001-12-14"
                                        : "")));
    }

    /// A value that may also come from a variable.
    Object typed(String choices) {
        String value = dice.word(choices);
        return dice.chance(10)
                ? "${UNSET:-" + value + "}"
                : !classic && dice.chance(10) ? value : new Plain(value);
    }

    Object word(String choices) {
        String value = dice.word(choices);
        return dice.chance(8) ? "${UNSET-" + value + "}" : value;
    }

    Object flag() {
        return !classic && dice.chance(15)
                ? dice.word("yes NO On off Y n tRue")
                : typed("true false True FALSE");
    }

    Object duration() {
        return word("5s 1m30s 1.5s 300ms 1h 0s 10us .5s 2m0s" + (classic ? "" : " 1d 1w"));
    }

    Object size() {
        return word("64m 1G 1.5gb 512MiB 10000k 67108864 64mB");
    }

    Object oneOrList(Supplier<Object> each) {
        return dice.chance(40) ? each.get() : dice.list(3, each);
    }

    Map<String, Object> named(Supplier<String> name, Supplier<Object> value) {
        var all = new LinkedHashMap<String, Object>();
        dice.list(4, name).forEach(each -> all.put(each, value.get()));
        return all;
    }

    /// A map, or a list of `NAME=value`.
    Object pairs() {
        return dice.chance(50)
                ? named(this::variable, this::scalar)
                : dice.list(4, () -> variable() + (dice.chance(20) ? "" : "=" + text()));
    }

    Object options() {
        return named(
                this::variable, () -> dice.chance(70) ? text() : new Plain(dice.word("1 10 1.5")));
    }

    Object command() {
        if (dice.chance(45)) {
            return dice.chance(10) ? List.of() : dice.list(3, this::text);
        }
        return dice.chance(5)
                ? NULL
                : String.join(
                        dice.of(List.of(" ", "  ", "\n")),
                        dice.list(
                                4,
                                () ->
                                        dice.of(
                                                List.of(
                                                        "run",
                                                        "-c",
                                                        "--a=b",
                                                        "'a b'",
                                                        "\"a b\"",
                                                        "a\\ b",
                                                        "\"a\\\"b\"",
                                                        "'a\\b'",
                                                        "\"a\\nb\"",
                                                        "a\\tb",
                                                        "''",
                                                        "$$HOME",
                                                        "${SET}",
                                                        "&&",
                                                        "a;b",
                                                        "|",
                                                        "2>&1",
                                                        ">out",
                                                        "#x",
                                                        "a#b",
                                                        "\"a && b\"",
                                                        "`x`",
                                                        "$$(x y)",
                                                        "ä",
                                                        ""))));
    }

    /// A `.env` or an `env_file`.
    String variables() {
        var text = new StringBuilder(dice.chance(5) ? "\ufeff" : "");
        for (String name : dice.list(6, () -> dice.word("DOT QUOTED SET lower ports A.B LATE"))) {
            text.append(
                            dice.chance(15)
                                    ? dice.of(List.of("\n", "# note\n", "  # it's\n", "\t\n"))
                                    : "")
                    .append(
                            dice.chance(8)
                                    ? dice.of(
                                            classic
                                                    ? List.of("  ")
                                                    : List.of("export ", "  ", "export\t"))
                                    : "")
                    .append(name)
                    .append(
                            dice.chance(8)
                                    ? ""
                                    : (!classic && dice.chance(10)
                                                    ? dice.of(List.of(" = ", ": ", "= "))
                                                    : "=")
                                            + assigned())
                    .append('\n');
        }
        return dice.chance(10) ? text.toString().replace("\n", "\r\n") : text.toString();
    }

    private String assigned() {
        String value =
                String.join(
                        "",
                        dice.list(
                                3,
                                () ->
                                        dice.chance(20)
                                                ? interpolation(1)
                                                : dice.of(
                                                        List.of(
                                                                "one",
                                                                "two words",
                                                                "#ff0000",
                                                                " #x",
                                                                "\t#x",
                                                                "a=b",
                                                                "\\d",
                                                                "\\n",
                                                                "\\t",
                                                                "\\\\",
                                                                "\\$",
                                                                "\\0101",
                                                                "\\x41",
                                                                "\\\"",
                                                                "\\'",
                                                                "ä",
                                                                " ",
                                                                ""))));
        String behind = dice.chance(15) ? dice.of(List.of(" # note", " ", "#note")) : "";
        String more = !classic && dice.chance(8) ? "\nsecond=line" : "";
        return dice.of(List.of(value, value, '"' + value + more + '"', "'" + value + more + "'"))
                + behind;
    }
}
