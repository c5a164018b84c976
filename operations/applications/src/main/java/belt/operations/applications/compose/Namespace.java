package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.ProblemCode;
import belt.core.StackLabel;
import belt.core.yaml.YamlProblem;
import belt.model.Dialect.Rule;
import belt.model.ServiceName;
import belt.spec.check.FileCheck;
import belt.spec.check.NetworkCheck;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Maps the keys of a project's files to names in the cluster.
///
/// @param stack the stack's name; empty for a service of `belt.yaml`, which refers to objects by their own names
record Namespace(String stack, Compose compose) {
    String service(String key) {
        return stack.isEmpty() ? key : compose.serviceName(stack, key);
    }

    private String scoped(String key) {
        return stack.isEmpty() ? key : stack + "_" + key;
    }

    /// The name of a network, volume, secret or config. Volumes have the engine's rules, as in Compose.
    String name(String section, String key) {
        String name = written(section, key);
        if (!compose.dialect().has(Rule.MAPPED_NAMES)
                || section.equals("volumes")
                || compose.content().flag(section, key, "external")) {
            return name;
        }
        boolean valid =
                section.equals("networks") ? NetworkCheck.isName(name) : FileCheck.isName(name);
        // The cluster ignores case. The name in lower case stays, as does that of the implicit
        // network.
        boolean taken =
                Stream.concat(
                                compose.keys(section).stream(),
                                Stream.of("default")
                                        .filter(_ ->
                                                section.equals("networks") && usesDefaultNetwork()))
                        .map(other -> written(section, other))
                        .anyMatch(
                                other -> other.equalsIgnoreCase(name) && other.compareTo(name) > 0);
        return valid && !taken ? name : ServiceName.hashed(name);
    }

    private boolean usesDefaultNetwork() {
        return compose.section("services").values().stream()
                .anyMatch(each ->
                        each.has("networks", "default")
                                || !(each.has("networks") || each.has("network_mode")));
    }

    private String written(String section, String key) {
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
