package belt.http.server;

import belt.core.json.JsonObject;
import belt.model.SecretReferences;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Removes the values of variables from a document of the API. It goes by the names of members at any depth, so that it covers every route.
/// A node cannot tell which words a Compose file has interpolated, so commands, health checks and configs are hidden as a whole.
final class HiddenValues {
    static final String HIDDEN = "[REDACTED]";

    /// Members that have a command line, or its output.
    private static final Set<String> COMMANDS =
            Set.of(
                    "Command",
                    "Args",
                    "Cmd",
                    "Entrypoint",
                    "Shell",
                    "OnBuild",
                    "CreatedBy",
                    "Comment",
                    "Processes",
                    "Output",
                    "arguments",
                    "entrypoint");

    private static final Set<String> TEST_FORMS = Set.of("NONE", "CMD", "CMD-SHELL");
    private static final Set<String> DRIVERS = Set.of("DriverConfig", "LogDriver", "LogConfig");
    private static final Set<String> PLAIN_OPTIONS = Set.of("type", "max-size", "max-file", "mode");
    private static final String HOOK_LABEL = "belt.backup.before";

    private static final int SHOWN_WORDS = 3;

    /// The values that must not appear in the document's labels either.
    private final Set<String> secrets = new HashSet<>();

    private HiddenValues() {}

    static @Nullable Object remove(@Nullable Object document) {
        var values = new HiddenValues();
        values.collect("", document);
        return values.clean("", document);
    }

    /// For the role `deploy`: the same for the containers that were created with stored secrets, and for their events.
    static @Nullable Object removeStored(@Nullable Object document) {
        return switch (document) {
            case Map<?, ?> members when hasStored(members) -> remove(document);
            case Map<?, ?> _ -> changeMembers(document, (_, each) -> removeStored(each));
            case List<?> elements -> elements.stream().map(HiddenValues::removeStored).toList();
            case null, default -> document;
        };
    }

    private static boolean hasStored(Map<?, ?> members) {
        JsonObject object = JsonObject.of(members);
        return object.has("Labels", SecretReferences.LABEL)
                || object.has("Config", "Labels", SecretReferences.LABEL)
                || object.has("Actor", "Attributes", SecretReferences.LABEL);
    }

    private void collect(String name, @Nullable Object value) {
        switch (value) {
            case Map<?, ?> members ->
                    members.forEach((key, each) -> collect(String.valueOf(key), each));
            case List<?> elements -> elements.forEach(each -> collect(name, each));
            case String text when name.equals("Env") -> {
                String[] pair = text.split("=", 2);
                if (pair.length == 2
                        && pair[1].length() >= SecretNames.MIN_SECRET_LENGTH
                        && SecretNames.isSecret(pair[0], "")) {
                    secrets.add(pair[1]);
                }
            }
            case null, default -> {}
        }
    }

    private @Nullable Object clean(String name, @Nullable Object value) {
        return switch (value) {
            case Map<?, ?> members ->
                    changeMembers(value, (key, each) -> member(name, members, key, each));
            case List<?> elements -> elements.stream().map(each -> clean(name, each)).toList();
            case null, default -> value;
        };
    }

    /// @param parent the name of the object that has the member
    private @Nullable Object member(
            String parent, Map<?, ?> siblings, String name, @Nullable Object value) {
        return switch (name) {
            case "Env" -> changeTexts(value, text -> text.replaceFirst("(?s)=.+", "=" + HIDDEN));
            case "Test" -> changeTexts(value, text -> TEST_FORMS.contains(text) ? text : HIDDEN);
            case "Command" -> changeTexts(value, text -> command(siblings, text));
            // The engine's events about commands in containers, among them health checks.
            case "Action", "status" ->
                    changeTexts(
                            value,
                            text -> text.replaceFirst("(?s)^(exec_\\w+: ).*", "$1" + HIDDEN));
            case "Labels", "Attributes", "Annotations" ->
                    changeMembers(
                            value, (key, each) -> changeTexts(each, text -> label(key, text)));
            default -> {
                if (COMMANDS.contains(name)
                        || (name.equals("Path") && siblings.containsKey("Args"))
                        || (name.equals("Description") && parent.equals("BuildCache"))) {
                    yield changeTexts(value, _ -> HIDDEN);
                }
                if (name.equals("Data") && parent.equals("Spec")) {
                    yield changeTexts(
                            value,
                            _ ->
                                    Base64.getEncoder()
                                            .encodeToString(
                                                    HIDDEN.getBytes(StandardCharsets.UTF_8)));
                }
                if ((name.equals("Options") || name.equals("Config"))
                        && (DRIVERS.contains(parent) || siblings.containsKey("Mountpoint"))) {
                    yield changeMembers(
                            value, (key, each) -> changeTexts(each, text -> option(key, text)));
                }
                yield clean(name, value);
            }
        };
    }

    /// Proxies and monitoring systems are configured by labels, so most stay. belt's own have only the names of secrets.
    private String label(String key, String value) {
        boolean hidden =
                key.equals(HOOK_LABEL)
                        || (!key.startsWith("belt.")
                                && !key.startsWith("com.docker.")
                                && !Set.of("name", "image").contains(key)
                                && !Set.of("true", "false").contains(value)
                                && (SecretNames.isSecret(key, value)
                                        || secrets.stream().anyMatch(value::contains)));
        return hidden ? HIDDEN : value;
    }

    private static String option(String key, String value) {
        boolean plain =
                PLAIN_OPTIONS.contains(key)
                        || (key.equals("o") && !value.contains("="))
                        || (key.equals("device") && !value.contains("@"));
        return plain ? value : HIDDEN;
    }

    /// The remedy of a problem or of a node's condition is written by belt, and contains only names.
    private static String command(Map<?, ?> siblings, String text) {
        if (siblings.containsKey("Kind")
                && siblings.containsKey("Since")
                && text.startsWith("belt ")) {
            return text;
        }
        return siblings.containsKey("Author") ? request(text) : HIDDEN;
    }

    /// Of a command in the history, the words that say which one it was.
    private static String request(String command) {
        if (command.matches("(\\S*: )?[A-Z]+ /\\S*")) {
            return command;
        }
        String start =
                Arrays.stream(command.split(" "))
                        .limit(SHOWN_WORDS)
                        .takeWhile(word -> word.matches("[a-z][a-z-]*|-[a-z]|--[a-z-]+"))
                        .collect(Collectors.joining(" "));
        return start.equals(command) ? command : start + " …";
    }

    private static @Nullable Object changeMembers(
            @Nullable Object value, BiFunction<String, @Nullable Object, @Nullable Object> change) {
        if (!(value instanceof Map<?, ?> members)) {
            return changeTexts(value, _ -> HIDDEN);
        }
        var changed = new LinkedHashMap<Object, @Nullable Object>();
        members.forEach((key, each) -> changed.put(key, change.apply(String.valueOf(key), each)));
        return changed;
    }

    /// Changes every text in a value, except empty ones.
    private static @Nullable Object changeTexts(
            @Nullable Object value, UnaryOperator<String> change) {
        return switch (value) {
            case String text -> text.isEmpty() ? value : change.apply(text);
            case List<?> elements ->
                    elements.stream().map(each -> changeTexts(each, change)).toList();
            case Map<?, ?> _ -> changeMembers(value, (_, each) -> changeTexts(each, change));
            case null, default -> value;
        };
    }
}
