package belt.operations.compose;

import belt.client.JsonObject;
import belt.core.yaml.YamlNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads a service that is written with compose's keys outside of a compose file. Nothing is ignored there, and no variable is
/// filled in.
public final class SingleService {
    private SingleService() {}

    public static List<String> keys() {
        return ServiceKeys.USED.keySet().stream()
                .filter(key -> !key.equals("profiles"))
                .sorted()
                .toList();
    }

    /// @param folder what its paths are relative to
    /// @return its long form
    /// @throws BeltException.InvalidInput if a value is wrong, or would have no effect
    public static JsonObject read(String name, YamlNode part, Path folder) {
        var reader = new ServiceReader(folder, new Variables(Map.of()), new HashMap<>());
        JsonObject service = JsonObject.of(reader.read(name, part));
        if (!reader.ignored().isEmpty()) {
            throw part.bad(
                    ComposeProblem.UNSUPPORTED,
                    "a service does without " + String.join(", ", reader.ignored()));
        }
        return service;
    }
}
