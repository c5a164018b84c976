package belt.operations.diagnosis.history;

import java.util.HashMap;
import java.util.Map;

/// The labels that belt's commands put on a node or the cluster while they work. The history leaves them out, and
/// undoing a change leaves them alone.
final class SpecMarks {
    private static final String PREFIX = "belt.";

    private SpecMarks() {}

    /// The recorded labels, plus the marks among the current ones.
    static Map<String, String> addTo(Map<String, String> recorded, Map<String, String> current) {
        var labels = new HashMap<>(recorded);
        current.forEach((name, value) -> {
            if (name.startsWith(PREFIX)) {
                labels.put(name, value);
            }
        });
        return labels;
    }
}
