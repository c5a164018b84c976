package belt.operations.machines.node;

import java.util.LinkedHashMap;
import java.util.Map;

/// The engine options that a cluster file applied to a node, as {@link belt.provision.EngineOptions#text}. They are kept with the node's
/// labels, like its applied role, so that a plan needs no SSH access and a replacement inherits them.
public final class AppliedEngine {
    public static final String LABEL = "belt.yaml.engine";

    private AppliedEngine() {}

    public static String of(Map<String, String> labels) {
        return labels.getOrDefault(LABEL, "");
    }

    public static Map<String, String> writtenTo(Map<String, String> labels, String options) {
        var written = new LinkedHashMap<>(labels);
        if (options.isEmpty()) {
            written.remove(LABEL);
        } else {
            written.put(LABEL, options);
        }
        return written;
    }
}
