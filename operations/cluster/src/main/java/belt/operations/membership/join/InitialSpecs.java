package belt.operations.membership.join;

import belt.core.codec.RecordCodec;
import belt.model.NodeSpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Records the node specs of a creation's join tickets in its first journal line, so that `belt resume` issues the same tickets.
final class InitialSpecs {
    private static final String SPEC = "join.spec.";
    private static final String NAMES = "join.names.";

    private InitialSpecs() {}

    /// @param specs by machine name
    static Map<String, String> encode(Map<String, NodeSpec> specs) {
        var names = new HashMap<NodeSpec, List<String>>();
        specs.forEach(
                (name, spec) -> names.computeIfAbsent(spec, _ -> new ArrayList<>()).add(name));
        var details = new HashMap<String, String>();
        int index = 0;
        for (var each : names.entrySet()) {
            details.put(
                    SPEC + index,
                    Base64.getEncoder()
                            .encodeToString(RecordCodec.of(NodeSpec.class).encode(each.getKey())));
            details.put(NAMES + index, String.join(",", each.getValue()));
            index++;
        }
        return details;
    }

    static Map<String, NodeSpec> decode(Map<String, String> details) {
        var specs = new HashMap<String, NodeSpec>();
        for (int index = 0; details.containsKey(NAMES + index); index++) {
            NodeSpec spec =
                    RecordCodec.of(NodeSpec.class)
                            .decode(
                                    Base64.getDecoder()
                                            .decode(details.getOrDefault(SPEC + index, "")));
            for (String name : details.getOrDefault(NAMES + index, "").split(",", -1)) {
                specs.put(name, spec);
            }
        }
        return specs;
    }
}
