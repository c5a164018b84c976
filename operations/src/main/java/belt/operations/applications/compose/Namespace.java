package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.ProblemCode;
import belt.core.StackLabel;
import belt.core.yaml.YamlProblem;
import belt.model.ServiceName;
import java.util.LinkedHashMap;
import java.util.Map;

/// Maps the keys of a project's files to names in the cluster.
///
/// @param stack the stack's name; empty for a service of `belt.yaml`, which refers to objects by their own names
record Namespace(String stack, Compose compose) {
    String service(String key) {
        return stack.isEmpty() ? key : ServiceName.of(stack, key);
    }

    private String scoped(String key) {
        return stack.isEmpty() ? key : stack + "_" + key;
    }

    /// The name of a network, volume, secret or config.
    String name(String section, String key) {
        String name = compose.content().text(section, key, "name");
        return name.isEmpty() ? scoped(key) : name;
    }

    /// A mutable copy of the labels, with the stack's label added.
    Map<String, String> labels(Map<String, String> labels) {
        var all = new LinkedHashMap<>(labels);
        if (!stack.isEmpty()) {
            all.put(StackLabel.NAME, stack);
        }
        return all;
    }

    BeltException invalidService(ProblemCode code, String key, String reason) {
        return new BeltException.InvalidInput(
                code, compose.place(key) + ": service " + key + ": " + reason);
    }

    BeltException invalidVolume(String key, String reason) {
        return new BeltException.InvalidInput(
                YamlProblem.BAD_VALUE,
                compose.place("volumes", key) + ": volume " + key + ": " + reason);
    }
}
