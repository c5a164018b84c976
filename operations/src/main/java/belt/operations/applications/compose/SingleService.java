package belt.operations.applications.compose;

import belt.client.JsonObject;
import belt.core.yaml.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

        var findings = Findings.none();
        var project =
                new Project(
                        Tool.STACK,
                        folder,
                        new Variables(Tool.STACK, findings, _ -> Optional.empty()),
                        findings);
        var meaning = new ServiceMeaning(project);
        Map<String, Object> read = new ServiceReader(project).read(name, part);
        BuildKeys.ignore(read, findings);
        JsonObject service = JsonObject.of(meaning.finished(meaning.of(read)));
        if (service.text("restart").equals("no")) {
            findings.ignored().add("restart: no");
        }
        if (!findings.ignored().isEmpty()) {
            throw part.bad(
                    ComposeProblem.UNSUPPORTED,
                    "a service does without " + String.join(", ", findings.ignored()));
        }
        return service;
    }
}
