package belt.model.image;

import belt.core.json.Json;
import java.util.Map;
import java.util.TreeMap;

/// The settings of a build that both builders support.
///
/// @param target empty for the last stage
/// @param network `default`, `host` or `none`; empty for the default
/// @param pull whether to look for newer versions of the base images
public record BuildOptions(
        String target,
        Map<String, String> args,
        Map<String, String> labels,
        String network,
        boolean noCache,
        boolean pull) {
    public BuildOptions {
        args = Map.copyOf(args);
        labels = Map.copyOf(labels);
    }

    public BuildOptions withArgs(Map<String, String> other) {
        return new BuildOptions(target, other, labels, network, noCache, pull);
    }

    /// The parameters of the engine's `POST /build`, sorted. The names of built images depend on this form.
    ///
    /// @param dockerfile its path in the context
    public Map<String, String> parameters(String dockerfile) {
        var parameters = new TreeMap<String, String>();
        parameters.put("dockerfile", dockerfile);
        parameters.put("target", target);
        parameters.put("networkmode", network);
        parameters.put("buildargs", Json.compact(new TreeMap<>(args)));
        parameters.put("labels", Json.compact(new TreeMap<>(labels)));
        parameters.put("nocache", noCache ? "1" : "");
        parameters.put("pull", pull ? "1" : "");
        parameters.values().removeIf(String::isEmpty);
        return parameters;
    }
}
