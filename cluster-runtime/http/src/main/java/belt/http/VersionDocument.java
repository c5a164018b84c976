package belt.http;

import belt.core.json.JsonObject;
import belt.http.server.ApiVersion;
import java.util.ArrayList;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The response to `GET /version`: the engine's if there is one, with beltd's range of API versions, and belt as the
/// first component.
record VersionDocument(String beltVersion, ApiVersion max, ApiVersion min) {
    JsonObject merge(JsonObject engine) {
        JsonObject merged = own();
        engine.members().forEach((name, value) -> merged.put(value, name));
        var components = new ArrayList<@Nullable Object>(engine.list("Components"));
        components.addFirst(component());
        return merged.put(Map.of("Name", "belt " + beltVersion), "Platform")
                .put(components, "Components")
                .put(max.toString(), "ApiVersion")
                .put(min.toString(), "MinAPIVersion");
    }

    /// The response of a node without an engine.
    private JsonObject own() {
        return JsonObject.empty()
                .put(null, "Platform") // reserves its place as the first member
                .put(beltVersion, "Version")
                .put(null, "ApiVersion")
                .put(null, "MinAPIVersion")
                .put("", "GitCommit")
                .put("", "GoVersion")
                .put("linux", "Os")
                .put(architecture(), "Arch")
                .put(System.getProperty("os.version", ""), "KernelVersion");
    }

    private JsonObject component() {
        return JsonObject.empty()
                .put("belt", "Name")
                .put(beltVersion, "Version")
                .put(max.toString(), "Details", "ApiVersion")
                .put(min.toString(), "Details", "MinAPIVersion")
                .put("Java " + Runtime.version(), "Details", "Runtime");
    }

    /// Go's name of the processor architecture, as Docker reports it.
    static String architecture() {
        String java = System.getProperty("os.arch", "");
        return java.equals("aarch64") ? "arm64" : java.equals("x86_64") ? "amd64" : java;
    }
}
