package belt.operations.applications.stack;

import belt.client.JsonObject;
import belt.client.PublishedPort;
import belt.client.ServiceDocument;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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
    public static AppliedService of(Set<String> keys, ServiceDocument service) {
        return new AppliedService(
                keys,
                service.env().stream().map(AppliedService::name).collect(Collectors.toSet()),
                service.labels().keySet(),
                service.ports().stream().map(PublishedPort::toString).collect(Collectors.toSet()),
                constraints(service.constraints()));
    }

    private static Set<String> constraints(List<String> rules) {
        return rules.stream().map(AppliedService::withoutBlanks).collect(Collectors.toSet());
    }

    /// `node.role == worker` and `node.role==worker` are one rule.
    static String withoutBlanks(String rule) {
        return rule.replace(" ", "");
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

    /// The name in `NAME=VALUE`.
    static String name(String variable) {
        int equals = variable.indexOf('=');
        return equals < 0 ? variable : variable.substring(0, equals);
    }
}
