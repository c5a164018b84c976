package belt.spec.json;

import belt.core.json.Json;
import belt.core.json.JsonObject;
import belt.model.ClusterSpec;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.NodeSpec;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.TaskSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Converts one kind of spec to and from the members of its JSON object.
public final class SpecCodec<T> {
    public static final SpecCodec<ServiceSpec> SERVICE =
            new SpecCodec<>(ServiceSpecJson::read, ServiceSpecJson::members);
    public static final SpecCodec<TaskSpec> TASK =
            new SpecCodec<>(
                    TaskSpecJson::read, (out, task) -> TaskSpecJson.members(out, task, true));
    public static final SpecCodec<NetworkSpec> NETWORK =
            new SpecCodec<>(NetworkSpecJson::read, NetworkSpecJson::members);
    public static final SpecCodec<NodeSpec> NODE =
            new SpecCodec<>(NodeSpecJson::read, NodeSpecJson::members);
    public static final SpecCodec<ClusterSpec> CLUSTER =
            new SpecCodec<>(
                    fields -> ClusterSpecJson.read(fields, ClusterSpec.DEFAULT),
                    ClusterSpecJson::members);

    private final Function<JsonObject, T> reader;
    private final BiConsumer<JsonWriter, T> writer;

    private SpecCodec(Function<JsonObject, T> reader, BiConsumer<JsonWriter, T> writer) {
        this.reader = reader;
        this.writer = writer;
    }

    public static SpecCodec<FileSpec> file(FileKind kind) {
        return new SpecCodec<>(fields -> FileSpecJson.read(kind, fields), FileSpecJson::members);
    }

    /// Reads a manager's response. Values that only a newer version knows are read as defaults.
    ///
    /// @throws ApiError for a corrupt value, such as invalid Base64
    public T decode(Map<?, ?> members) {
        return reader.apply(JsonObject.of(members));
    }

    /// Reads a spec the way a manager reads a request.
    ///
    /// @throws ApiError with the manager's response
    public T parse(Map<?, ?> members) {
        return reader.apply(GoJson.request(members));
    }

    public Map<String, @Nullable Object> encode(T spec) {
        var tree = new TreeSink();
        writer.accept(JsonWriter.ofRequest(tree), spec);
        return tree.members();
    }

    /// The encoded values as text, by their paths, such as `Options.encrypted`.
    public SortedMap<String, String> flatten(T spec) {
        var values = new TreeMap<String, String>();
        encode(spec).forEach((name, value) -> flatten(name, value, values));
        return values;
    }

    private static void flatten(String path, @Nullable Object value, Map<String, String> values) {
        if (value instanceof Map<?, ?> members) {
            members.forEach((name, member) -> flatten(path + "." + name, member, values));
        } else {
            values.put(path, String.valueOf(value));
        }
    }

    /// Applies a change to a stored spec. Everything that the change does not touch is preserved, including members
    /// and values that this version does not know.
    public Map<String, @Nullable Object> update(Map<?, ?> stored, UnaryOperator<T> change) {
        T before = decode(stored);
        return ThreeWayMerge.objects(stored, encode(before), encode(change.apply(before)));
    }

    /// The spec as JSON text, which is the same for equal specs.
    public String toJson(T spec) {
        return Json.compact(encode(spec));
    }

    /// The text that binds a saved plan to a service. It omits the dialect, because the task options of the two always differ.
    public static String planInput(ServiceSpec spec) {
        // A shipment differs each time that a plan is made.
        List<ProjectMount> mounts =
                spec.container().projectMounts().stream()
                        .map(each -> each.withShipment(null))
                        .toList();
        var members =
                new LinkedHashMap<>(
                        SERVICE.encode(spec.changeContainer(c -> c.projectMounts(mounts))));
        members.remove("Dialect");
        return Json.compact(members);
    }
}
