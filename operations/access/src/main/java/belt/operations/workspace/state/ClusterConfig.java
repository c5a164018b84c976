package belt.operations.workspace.state;

import belt.core.BeltException;
import belt.core.yaml.YamlValues;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// A cluster's configuration: one top key, the provider, and its options below. It is readable by all and holds no
/// secrets.
///
/// ```yaml
/// digitalocean:
///   region: sgp1
///   image: 18153887
/// ```
///
/// @param driver the provider's name
/// @param options its options, in the file's order
public record ClusterConfig(String driver, Map<String, String> options) {
    public ClusterConfig {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    /// The same with some options changed; an empty value removes one.
    public ClusterConfig with(String newDriver, Map<String, String> changes) {
        var all = new LinkedHashMap<>(options);
        changes.forEach((key, value) -> {
            if (value.isEmpty()) {
                all.remove(key);
            } else {
                all.put(key, value);
            }
        });
        return new ClusterConfig(newDriver, all);
    }

    /// The file's text.
    public String yaml() {
        if (options.isEmpty()) {
            return scalar(driver) + ": {}\n";
        }
        var text = new StringBuilder(scalar(driver)).append(":\n");
        options.forEach((key, value) ->
                text.append("  ")
                        .append(scalar(key))
                        .append(": ")
                        .append(scalar(value))
                        .append('\n'));
        return text.toString();
    }

    /// Plain words as they are, all else in quotes: a number, such as an image's id, is a text here.
    private static String scalar(String value) {
        boolean plain =
                value.matches("[A-Za-z][A-Za-z0-9_./-]*")
                        && !value.matches("(?i)true|false|yes|no|on|off|null");
        return plain
                ? value
                : '"'
                        + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
                        + '"';
    }

    /// Reads a file's text.
    ///
    /// @param origin what to call it in messages
    public static ClusterConfig parse(String text, String origin) {
        Object root;
        try {
            root = YamlValues.read(text);
        } catch (YamlValues.Malformed e) {
            throw bad(e.in(origin));
        }
        if (!(root instanceof Map<?, ?> map) || map.size() != 1) {
            throw bad(origin + ": expected one provider with its options nested under it");
        }
        Map.Entry<?, ?> only = map.entrySet().iterator().next();
        var options = new LinkedHashMap<String, String>();
        if (only.getValue() instanceof Map<?, ?> below) {
            below.forEach((key, value) ->
                    options.put(String.valueOf(key), value == null ? "" : String.valueOf(value)));
        } else if (only.getValue() != null) {
            throw bad(
                    origin
                            + ": expected options under "
                            + only.getKey()
                            + ", found "
                            + only.getValue());
        }
        return new ClusterConfig(String.valueOf(only.getKey()), options);
    }

    private static BeltException bad(String message) {
        return new BeltException.InvalidInput(StateProblem.CONFIG, message);
    }
}
