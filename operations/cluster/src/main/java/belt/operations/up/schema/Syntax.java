package belt.operations.up.schema;

import belt.operations.applications.compose.ExtensionKeys;
import belt.operations.applications.compose.SingleService;
import belt.operations.workspace.file.Key;
import belt.operations.workspace.file.ValueType;
import belt.operations.workspace.file.ValueType.Basic;
import belt.operations.workspace.file.ValueType.Choice;
import belt.operations.workspace.file.ValueType.ComposeService;
import belt.operations.workspace.file.ValueType.ListOf;
import belt.operations.workspace.file.ValueType.MapOf;
import belt.operations.workspace.file.ValueType.OneOf;
import belt.operations.workspace.file.ValueType.Parsed;
import belt.operations.workspace.file.ValueType.Range;
import belt.operations.workspace.file.ValueType.Section;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Converts the definitions of keys to schemas. Any scalar may contain variables. How else it may be written depends on where it appears.
///
/// A schema may accept a value that the reader rejects, but must not reject one that the reader accepts.
enum Syntax {
    /// belt's own keys in `belt.yaml`.
    CLUSTER_FILE,
    /// `x-belt` in `belt.yaml`, where any value may be null.
    EXTENSION,
    /// `x-belt` in a Compose file, which may also have the tag `!reset`.
    COMPOSE_FILE;

    static final Schema STRING = Schema.of("$ref", "#/definitions/string");

    /// What {@link #STRING} refers to. The readers take the text of any scalar.
    static final Schema DEFINITIONS =
            Schema.of("string", Schema.of("type", List.of("string", "number", "boolean", "null")));

    private static final Pattern LINK =
            Pattern.compile("\\[([^\\[\\]]+)]\\(([\\w-]+)\\.md[^)]*\\)");
    private static final String DURATION = "\\s*(0|([0-9.]+(w|d|h|m|s|ms|us|µs|ns))+)\\s*";
    private static final String SIZE =
            "\\s*[0-9][0-9.]*\\s*([kKmMgGtTpP]([iI]?[bB])?|[bB]([yY][tT][eE][sS])?)?\\s*";
    private static final String COMPOSE_COUNT = "-0|\\+?([0-9_]+|0[xXoObB][0-9a-fA-F_]+)";
    private static final String COMPOSE_BOOLEAN =
            "[tT][rR][uU][eE]|[fF][aA][lL][sS][eE]|[yY]([eE][sS])?|[nN][oO]?|[oO]([nN]|[fF][fF])";

    /// Editors read the value of `!reset null` as a string.
    private static final String RESET = "^(null|~)?$";

    Schema schema(ValueType type) {
        return switch (type) {
            case Basic basic -> basic(basic);
            case Range(int min, int max) ->
                    scalar(
                                    "an integer from " + min + " to " + max,
                                    "-0|\\+?[0-9]+",
                                    "integer",
                                    "string")
                            .with("minimum", min)
                            .with("maximum", max);
            case Choice choice -> choice(choice.words());
            case ListOf list -> list(list.element());
            case MapOf map -> types("object").with("additionalProperties", schema(map.value()));
            case Section section -> section(section, Schema.EMPTY);
            case ComposeService service -> section(service.own(), EXTENSION.composeKeys());
            // With the map first, an editor reports an unknown key in it instead of a wrong type.
            case OneOf forms -> Schema.anyOf(schema(forms.second()), schema(forms.first()));
            case Parsed parsed -> schema(parsed.type());
        };
    }

    /// The properties of a Compose service that contain `x-belt`.
    Schema serviceExtensions() {
        Schema mount = Schema.of("properties", extension(ExtensionKeys.MOUNT, "mount"));
        return extension(ExtensionKeys.SERVICE, "service")
                .with("volumes", Schema.of("items", mount));
    }

    /// The property `x-belt`.
    Schema extension(Section keys, String owner) {
        return Schema.of(
                ExtensionKeys.KEY,
                schema(keys).describedAs("belt's settings for this " + owner + "."));
    }

    private Schema composeKeys() {
        Schema keys = Schema.EMPTY;
        for (String name : SingleService.keys()) {
            keys = keys.with(name, Schema.EMPTY.describedAs("As in a Compose file."));
        }
        return keys.with(serviceExtensions());
    }

    private Schema section(Section section, Schema inherited) {
        Schema properties = inherited;
        for (Key key : section.keys()) {
            properties = properties.with(key.name(), property(key));
        }
        Schema map =
                types("object")
                        .with("properties", properties)
                        .with("additionalProperties", false)
                        .with("patternProperties", Schema.of("^(x-|<<$)", true));

        List<String> required =
                section.keys().stream().filter(Key::required).map(Key::name).toList();
        Schema complete = required.isEmpty() ? Schema.EMPTY : Schema.of("required", required);
        return map.with(this == COMPOSE_FILE ? unlessReset(complete) : complete);
    }

    /// A schema does not see tags, so it must accept the values of `!reset null` and `!reset {}` for every map.
    private Schema unlessReset(Schema rule) {
        return types("object", "string")
                .with("pattern", RESET)
                .with("patternErrorMessage", "Expected a map.")
                .with("if", Schema.of("minProperties", 1))
                .with("then", rule);
    }

    /// Editors complete an integer with its default, or else with 0.
    private Schema property(Key key) {
        Schema value = schema(key.type()).describedAs(description(key));
        return key.defaultValue().matches("[0-9]+")
                ? value.with("default", Integer.parseInt(key.defaultValue()))
                : value;
    }

    /// Replaces a link to the manual with the command that shows the page.
    private static String description(Key key) {
        Matcher link = LINK.matcher(key.description());
        String page = link.find() ? " See `belt help " + link.group(2) + "`." : "";
        return link.replaceAll("$1").replaceFirst("\\.?$", ".")
                + (key.defaultValue().isEmpty() ? "" : " Default: `" + key.defaultValue() + "`.")
                + page;
    }

    private Schema basic(Basic type) {
        boolean own = this == CLUSTER_FILE;
        return switch (type) {
            case STRING -> STRING;
            case BOOLEAN ->
                    scalar(
                            "true or false",
                            own ? "true|false|yes|no|none" : COMPOSE_BOOLEAN,
                            "boolean",
                            "string");
            case COUNT ->
                    scalar("an integer", own ? "[0-9]+" : COMPOSE_COUNT, "integer", "string")
                            .with("minimum", 0);
            case NUMBER ->
                    scalar(
                            "a number",
                            "\\s*[-+]?[0-9.]+([eE][-+]?[0-9]+)?[dDfF]?\\s*",
                            "number",
                            "string");
            case DURATION -> {
                String expected = "a duration, such as 30s or 1h30m";
                yield Schema.anyOf(
                        scalar(expected, DURATION, "string"),
                        Schema.of("enum", List.of(0)).with(message(expected)));
            }
            case SIZE ->
                    scalar("a size, such as 64mb", SIZE, "string", "number").with("minimum", 0);
            case PAIRS -> {
                Schema pair =
                        Schema.of("pattern", "^[^=]+=|\\$")
                                .with("patternErrorMessage", "Expected KEY=VALUE.");
                yield types("object", "array", "string", "null")
                        .with(pair)
                        .with("properties", Schema.EMPTY) // editors then complete a map
                        .with("items", types("string").with(pair))
                        .with("additionalProperties", STRING);
            }
            case ANY -> Schema.EMPTY;
        };
    }

    private Schema choice(List<String> words) {
        Schema listed = Schema.of("enum", words);
        return Schema.anyOf(
                listed,
                scalar("one of " + String.join(", ", words), String.join("|", words), "string"));
    }

    private Schema list(ValueType element) {
        Schema forms =
                element instanceof Section
                        ? types("array")
                        : types("array", "string", "number", "boolean", "null");
        return forms.with("items", schema(element));
    }

    /// @param pattern matches the value if it is written as a string
    private Schema scalar(String expected, String pattern, String... types) {
        String others =
                switch (this) {
                    case CLUSTER_FILE -> "|\\$";
                    case EXTENSION -> "|\\$|^$"; // selects the default under autoscale
                    case COMPOSE_FILE -> "|\\$|" + RESET;
                };
        return types(types).with("pattern", "^(" + pattern + ")$" + others).with(message(expected));
    }

    /// Editors show this text instead of the pattern.
    private static Schema message(String expected) {
        return Schema.of("errorMessage", "Expected " + expected + ".");
    }

    private Schema types(String... names) {
        List<String> all =
                this == CLUSTER_FILE
                        ? List.of(names)
                        : Stream.concat(Stream.of(names), Stream.of("null")).distinct().toList();
        return Schema.of("type", all.size() == 1 ? all.getFirst() : all);
    }
}
