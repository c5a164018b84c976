package belt.operations.applications.object;

import belt.client.JsonObject;
import belt.core.BeltException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// Objects of a cluster as they shall be, by name. Secrets and configs are referred to by name; their content is not
/// here.
///
/// @param networks bodies that create them
/// @param services specs
/// @param nodes specs by host name, of which labels and availability count
public record ClusterObjects(
        Map<String, JsonObject> networks,
        Map<String, JsonObject> services,
        Map<String, JsonObject> nodes) {
    private static final String[] REPLICAS = {"Mode", "Replicated", "Replicas"};
    private static final Set<String> SECTIONS = Set.of("networks", "services", "nodes");

    /// Reads the JSON that {@link #data} became.
    ///
    /// @param source what to call it in a message
    public static ClusterObjects read(byte[] text, String source) {
        JsonObject data;
        try {
            data = JsonObject.parse(text);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    ObjectProblem.UNREADABLE, source + " is no JSON: " + e.getMessage(), e);
        }
        for (String section : data.members().keySet()) {
            if (!SECTIONS.contains(section)) {
                throw new BeltException.InvalidInput(
                                ObjectProblem.UNREADABLE,
                                source + " has a section '" + section + "'")
                        .withDetail("the sections are networks, services, nodes");
            }
        }
        return new ClusterObjects(
                section(data, "networks"), section(data, "services"), section(data, "nodes"));
    }

    private static Map<String, JsonObject> section(JsonObject data, String name) {
        var objects = new LinkedHashMap<String, JsonObject>();
        data.object(name)
                .members()
                .keySet()
                .forEach(
                        key -> objects.put(key, numbered(data.object(name, key).put(key, "Name"))));
        return objects;
    }

    /// A playbook's variable may arrive as a text.
    private static JsonObject numbered(JsonObject spec) {
        return spec.text(REPLICAS).matches("\\d{1,9}")
                ? spec.put(Long.parseLong(spec.text(REPLICAS)), REPLICAS)
                : spec;
    }

    /// For files and programs.
    public Map<String, Object> data() {
        var data = new LinkedHashMap<String, Object>();
        data.put("networks", plain(networks));
        data.put("services", plain(services));
        data.put("nodes", plain(nodes));
        return data;
    }

    private static Map<String, Object> plain(Map<String, JsonObject> objects) {
        var plain = new LinkedHashMap<String, Object>();
        objects.forEach((name, spec) -> plain.put(name, spec.members()));
        return plain;
    }
}
