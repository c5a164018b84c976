package belt.operations.applications.stack;

import belt.core.json.JsonObject;
import belt.model.FileKind;
import belt.spec.json.SpecCodec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The requests that create a stack, in a form that can be compared.
public final class Requests {
    /// Members that only the cluster's answer brings.
    private static final Set<String> ANSWERED = Set.of("SecretID", "ConfigID", "CheckDuplicate");

    /// Below these the names are the operator's, and an empty text is a value.
    private static final Set<String> OPERATORS =
            Set.of("Labels", "Options", "Sysctls", "DriverOpts");

    private Requests() {}

    /// As {@link DockerRecorder#made}.
    public static Map<String, JsonObject> of(StackSpec stack) {
        var all = new TreeMap<String, JsonObject>();
        stack.networks()
                .forEach((name, spec) ->
                        all.put("networks " + name, JsonObject.of(SpecCodec.NETWORK.encode(spec))));
        stack.files()
                .forEach(spec ->
                        all.put(
                                spec.kind() + "s " + spec.name(),
                                JsonObject.of(SpecCodec.file(spec.kind()).encode(spec))));
        stack.services()
                .forEach((name, spec) ->
                        all.put("services " + name, JsonObject.of(SpecCodec.SERVICE.encode(spec))));
        return all;
    }

    /// The requests of another client as a manager understands them.
    public static Map<String, JsonObject> understood(Map<String, JsonObject> requests) {
        var all = new TreeMap<>(requests);
        all.replaceAll((name, body) ->
                switch (name.split(" ", 2)[0]) {
                    case "networks" -> recoded(SpecCodec.NETWORK, body);
                    case "secrets" -> recoded(SpecCodec.file(FileKind.SECRET), body);
                    case "configs" -> recoded(SpecCodec.file(FileKind.CONFIG), body);
                    default -> recoded(SpecCodec.SERVICE, body);
                });
        return all;
    }

    private static <T> JsonObject recoded(SpecCodec<T> codec, JsonObject body) {
        return JsonObject.of(codec.encode(codec.parse(body.members())));
    }

    /// Path → value, without members that say nothing.
    public static Map<String, String> values(Map<String, JsonObject> requests) {
        var values = new TreeMap<String, String>();
        requests.forEach((name, body) -> add(name, body.members(), false, values));
        return values;
    }

    private static void add(
            String path, @Nullable Object value, boolean empty, Map<String, String> values) {
        String name = path.substring(path.lastIndexOf('.') + 1);
        if (value instanceof Map<?, ?> map) {
            map.forEach(
                    (key, each) -> add(path + "." + key, each, OPERATORS.contains(name), values));
            if (name.matches("Global(Job)?|ReplicatedJob")) {
                values.put(path, "");
            }
        } else if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                add(path + "[" + i + "]", list.get(i), true, values);
            }
        } else if (value != null && !ANSWERED.contains(name)) {
            String text =
                    value instanceof Double number && number == Math.rint(number)
                            ? Long.toString(number.longValue())
                            : value.toString();
            boolean meant = empty || Set.of("Replicas", "Init", "StopGracePeriod").contains(name);
            if (meant
                    || !(value.equals("")
                            || value.equals(false)
                            || value instanceof Number && text.equals("0"))) {
                values.put(path, text);
            }
        }
    }

    /// The path of a member of the container in a request.
    public static String[] container(String member) {
        return new String[] {"TaskTemplate", "ContainerSpec", member};
    }
}
