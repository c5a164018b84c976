package belt.operations.applications.stack.merge;

import belt.client.PublishedPort;
import belt.core.json.JsonObject;
import belt.model.ServiceSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/// Which parts of a service the last `up` set: the file may change or remove those, anything set by hand stays. Stored
/// in a label of the service, names without values.
///
/// @param keys keys that the file gave, as it spells them
/// @param env names of variables
/// @param labels names of labels
/// @param ports as {@link PublishedPort} prints them
/// @param constraints without blanks
public record AppliedService(
        Set<String> keys,
        Set<String> env,
        Set<String> labels,
        Set<String> ports,
        Set<String> constraints) {
    /// The service label that holds it.
    public static final String LABEL = "belt.yaml.applied";

    /// What a file sets with these keys.
    public static AppliedService of(Set<String> keys, ServiceSpec service) {
        return new AppliedService(
                keys,
                EntryField.ENV.names(service),
                EntryField.LABELS.names(service),
                EntryField.PORTS.names(service),
                EntryField.CONSTRAINTS.names(service));
    }

    /// Reads the label's value.
    public static AppliedService parse(String text) {
        JsonObject json;
        try {
            json = JsonObject.parse(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            json = JsonObject.empty(); // overwritten: nothing is known to be the file's
        }
        return new AppliedService(
                Set.copyOf(json.texts("keys")),
                Set.copyOf(json.texts("env")),
                Set.copyOf(json.texts("labels")),
                Set.copyOf(json.texts("ports")),
                Set.copyOf(json.texts("constraints")));
    }

    /// The label's value.
    public String text() {
        var json = JsonObject.empty().put(sorted(keys), "keys");
        put(json, env, "env");
        put(json, labels, "labels");
        put(json, ports, "ports");
        put(json, constraints, "constraints");
        return json.toString();
    }

    private static void put(JsonObject json, Set<String> names, String member) {
        if (!names.isEmpty()) {
            json.put(sorted(names), member);
        }
    }

    private static List<String> sorted(Set<String> names) {
        return names.stream().sorted().toList();
    }
}
