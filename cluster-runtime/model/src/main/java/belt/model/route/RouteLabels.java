package belt.model.route;

import belt.core.Sha256;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// The labels of a service's routes and of their CA, taken together.
public final class RouteLabels {
    private static final int MAX_SHOWN = 100;

    private RouteLabels() {}

    /// Whether a label's value is the name of a secret.
    public static boolean namesSecret(String label) {
        return label.startsWith(Route.PREFIX)
                && (label.endsWith(".certificate")
                        || label.endsWith(".key")
                        || label.endsWith(".basic_auth"));
    }

    /// Whether a label's value is the name of a config.
    public static boolean namesConfig(String label) {
        return label.equals(Acme.ROOT);
    }

    /// Changes whenever one of them does.
    public static String digest(Map<String, String> labels) {
        var own = new TreeMap<>(labels);
        own.keySet()
                .removeIf(
                        label -> !label.startsWith(Route.PREFIX) && !label.startsWith(Acme.PREFIX));
        return Sha256.ofText(own.toString()).substring(0, 12);
    }

    static <T> Optional<T> find(
            Map<String, String> labels, String label, Function<String, T> reader) {
        return labels.containsKey(label)
                ? Optional.of(read(labels, label, "", reader))
                : Optional.empty();
    }

    static <T> T read(
            Map<String, String> labels,
            String label,
            String otherwise,
            Function<String, T> reader) {
        String text = labels.getOrDefault(label, otherwise);
        try {
            return reader.apply(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the label " + label + " is '" + shown(text) + "', " + e.getMessage(), e);
        }
    }

    static String shown(String text) {
        String start = text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "…" : text;
        return start.replace("\n", "\\n").replaceAll("\\p{Cntrl}", "?");
    }
}
