package belt.spec.json;

import belt.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// Distinguishes a setting that a client has removed from one that it never saw. Responses have a marker next to belt's settings. A client
/// that edits what it has read sends the marker back, and one that builds a new object does not. Markers are never stored.
public final class EchoMarkers {
    /// Accompanies `belt.*` labels.
    public static final String LABEL = "belt.yaml.complete";

    /// Accompanies the members of `ContainerSpec` that Docker's API lacks. A client that drops unknown members drops this one too. At the
    /// top level of a request, it stands for both markers.
    public static final String MEMBER = "BeltComplete";

    private EchoMarkers() {}

    private static boolean isProtected(String label) {
        return label.startsWith("belt.") && !label.equals(LABEL);
    }

    /// The labels for a response.
    public static Map<String, String> mark(Map<String, String> labels) {
        return mark(labels, labels);
    }

    /// Earlier labels for a response, which a client can send back to replace the `later` ones.
    public static Map<String, String> mark(Map<String, String> labels, Map<String, String> later) {
        if (later.keySet().stream().noneMatch(EchoMarkers::isProtected)) {
            return labels;
        }
        var marked = new HashMap<>(labels);
        marked.put(LABEL, "true");
        return marked;
    }

    public static Map<String, String> unmark(Map<String, String> labels) {
        if (!labels.containsKey(LABEL)) {
            return labels;
        }
        var own = new LinkedHashMap<>(labels);
        own.remove(LABEL);
        return own;
    }

    /// Whether the labels that a request omits are to be removed.
    public static boolean hasCompleteLabels(JsonObject body) {
        Map<String, String> labels = body.textMap("Labels");
        return body.flag(MEMBER) || "true".equals(labels.get(LABEL));
    }

    /// The labels to store after an update: those that were sent and, unless they are complete, the other stored `belt.*` labels.
    public static Map<String, String> afterUpdate(
            JsonObject body, Map<String, String> stored, Map<String, String> sent) {
        if (hasCompleteLabels(body)) {
            return sent;
        }
        var merged = new HashMap<>(stored);
        merged.keySet().removeIf(label -> !isProtected(label));
        merged.putAll(sent);
        return merged;
    }
}
