package belt.operations.diagnosis.history;

import belt.client.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The labels that belt's commands put on a node or the cluster while they work. The history leaves them out, and
/// undoing a change leaves them alone.
final class SpecMarks {
    private static final String PREFIX = "belt.";

    private SpecMarks() {}

    /// A spec without them.
    static JsonObject without(JsonObject spec) {
        Map<String, String> labels = new LinkedHashMap<>(spec.textMap("Labels"));
        labels.keySet().removeIf(each -> each.startsWith(PREFIX));
        return JsonObject.of(spec.members()).put(labels, "Labels");
    }

    /// A change that neither sees nor loses them.
    static UnaryOperator<JsonObject> around(UnaryOperator<JsonObject> change) {
        return spec -> {
            JsonObject changed = change.apply(without(spec));
            Map<String, String> labels = new LinkedHashMap<>(changed.textMap("Labels"));
            spec.textMap("Labels")
                    .forEach((name, value) -> {
                        if (name.startsWith(PREFIX)) {
                            labels.put(name, value);
                        }
                    });
            return JsonObject.of(changed.members()).put(labels, "Labels");
        };
    }
}
