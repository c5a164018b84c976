package belt.operations.applications.object;

import belt.client.Preflight;
import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.operations.applications.object.ClusterObjects.NodeSettings;
import belt.spec.json.SpecCodec;
import belt.spec.json.Words;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// The JSON file that `belt put` reads and `belt record` writes. Its specs have the API's form.
public final class ObjectFile {
    private static final String[] REPLICAS = {"Mode", "Replicated", "Replicas"};
    private static final Set<String> SECTIONS = Set.of("networks", "services", "nodes");

    private ObjectFile() {}

    /// Reads the JSON that {@link #data} became.
    ///
    /// @param source what to call it in a message
    public static ClusterObjects read(byte[] text, String source) {
        JsonObject data;
        try {
            data = JsonObject.parse(text);
        } catch (IOException e) {
            throw new BeltException.InvalidInput(
                    ObjectProblem.UNREADABLE, source + " is not valid JSON: " + e.getMessage(), e);
        }
        for (String section : data.members().keySet()) {
            if (!SECTIONS.contains(section)) {
                throw new BeltException.InvalidInput(
                                ObjectProblem.UNREADABLE,
                                source + " has an unknown section '" + section + "'")
                        .withDetail("the sections are networks, services, nodes");
            }
        }
        return new ClusterObjects(
                section(
                        data,
                        "networks",
                        spec -> Preflight.parse(SpecCodec.NETWORK, spec.members())),
                section(
                        data,
                        "services",
                        spec -> Preflight.parse(SpecCodec.SERVICE, numbered(spec).members())),
                section(data, "nodes", ObjectFile::node));
    }

    private static <T> Map<String, T> section(
            JsonObject data, String name, Function<JsonObject, T> read) {
        var objects = new LinkedHashMap<String, T>();
        for (String key : data.object(name).members().keySet()) {
            objects.put(key, read.apply(data.object(name, key).put(key, "Name")));
        }
        return objects;
    }

    /// The file cannot change a role, but the codec requires one.
    private static NodeSettings node(JsonObject spec) {
        return new NodeSettings(
                spec.textMap("Labels"),
                spec.text("Availability").isEmpty()
                        ? null
                        : Preflight.parse(
                                        SpecCodec.NODE,
                                        Map.of(
                                                "Role",
                                                "worker",
                                                "Availability",
                                                spec.text("Availability")))
                                .availability());
    }

    /// A playbook's variable may arrive as a text.
    private static JsonObject numbered(JsonObject spec) {
        return spec.text(REPLICAS).matches("\\d{1,9}")
                ? spec.put(Long.parseLong(spec.text(REPLICAS)), REPLICAS)
                : spec;
    }

    public static Map<String, Object> data(ClusterObjects objects) {
        var data = new LinkedHashMap<String, Object>();
        data.put("networks", encoded(objects.networks(), SpecCodec.NETWORK::encode));
        data.put("services", encoded(objects.services(), SpecCodec.SERVICE::encode));
        data.put("nodes", encoded(objects.nodes(), ObjectFile::encode));
        return data;
    }

    private static Object encode(NodeSettings node) {
        JsonObject spec = JsonObject.empty().put(node.labels(), "Labels");
        if (node.availability() != null) {
            spec.put(Words.of(node.availability()), "Availability");
        }
        return spec.members();
    }

    private static <T> Map<String, Object> encoded(
            Map<String, T> objects, Function<T, Object> encode) {
        var encoded = new LinkedHashMap<String, Object>();
        objects.forEach((name, spec) -> encoded.put(name, encode.apply(spec)));
        return encoded;
    }
}
