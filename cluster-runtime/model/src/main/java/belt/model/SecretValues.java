package belt.model;

import belt.core.BeltException;
import belt.core.Secret;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The stored secrets that the container of one task refers to.
///
/// @param version changes whenever one of the values does
public record SecretValues(Map<String, Secret> values, long version) {
    public static final SecretValues NONE = new SecretValues(Map.of(), 0);

    /// A node requests them like a file with this ID.
    public static final String FILE = "stored-secrets";

    /// They have to fit into one message, as does a file with its references resolved.
    public static final int MAX_BYTES = 1_024_000;

    public SecretValues {
        values = Map.copyOf(values);
    }

    /// @throws BeltException.Bug if the leader has not sent the value
    public String require(String name) {
        Secret value = values.get(name);
        if (value == null) {
            throw new BeltException.Bug("the stored secret " + name + " was not fetched");
        }
        return value.reveal();
    }

    /// A message of the engine or of a health check, with a reference in place of each value. Such messages may be cut, so every line of a value
    /// is hidden on its own.
    public String hideIn(String message) {
        var names = new HashMap<String, String>();
        values.forEach((name, value) ->
                value.reveal()
                        .lines()
                        .filter(line -> !line.isBlank())
                        .forEach(line -> names.put(line, name)));
        String anyLine =
                names.keySet().stream()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .map(Pattern::quote)
                        .collect(Collectors.joining("|"));
        return names.isEmpty()
                ? message
                : Pattern.compile(anyLine)
                        .matcher(message)
                        .replaceAll(found ->
                                Matcher.quoteReplacement(
                                        SecretReferences.to(
                                                names.getOrDefault(found.group(), ""))));
    }
}
