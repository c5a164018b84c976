package belt.operations.applications.compose;

import belt.client.JsonObject;
import belt.core.BeltException;
import belt.core.yaml.YamlNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// `build`, and the keys of a service that bear on it. A service is built if it names no image, or says `pull_policy: build`. Any other
/// runs its image as with `docker stack deploy`, whatever stands below `build`.
final class BuildKeys {
    static final String KEY = "build";

    private static final String POLICY = "pull_policy";
    private static final String PLATFORM = "platform";
    private static final String CONTEXT = "context";

    /// Kept until it is known whether the service is built.
    static final List<String> PENDING = List.of(KEY, POLICY, PLATFORM);

    /// Beside the keys of a build as it is read: its first mistake, and its file's folder.
    private static final String MISTAKE = "/mistake";

    private static final String FOLDER = "/folder";

    private static final List<String> IGNORED =
            List.of(
                    "cache_from",
                    "cache_to",
                    "isolation",
                    "provenance",
                    "sbom",
                    "shm_size",
                    "tags",
                    "ulimits");
    private static final List<String> REFUSED =
            List.of(
                    "additional_contexts",
                    "entitlements",
                    "extra_hosts",
                    "privileged",
                    "secrets",
                    "ssh");

    private BuildKeys() {}

    /// Reads one of {@link #PENDING}.
    static Object read(Project project, String key, YamlNode part) {
        if (!key.equals(KEY)) {
            return part.isMapping() || part.isList() ? "" : part.text();
        }
        try {
            Map<String, Object> build =
                    Layer.copy(
                            part.isMapping()
                                    ? shape(project).read(part)
                                    : Map.of(CONTEXT, context(project, part)));
            build.put(FOLDER, project.folder().toString());
            return build;
        } catch (BeltException.InvalidInput e) {
            return Map.of(MISTAKE, e);
        }
    }

    private static Shape shape(Project project) {
        var keys = new HashMap<String, Shape>();
        keys.put(CONTEXT, part -> context(project, part));
        keys.put("args", part -> arguments(project, part));
        keys.put("labels", Shape.LABELS);
        keys.put("network", Shape.oneOf("default", "host", "none"));
        keys.put("platforms", Shape.TEXTS);
        List.of("dockerfile", "dockerfile_inline", "target")
                .forEach(key -> keys.put(key, Shape.TEXT));
        List.of("no_cache", "pull").forEach(key -> keys.put(key, Shape.FLAG));
        IGNORED.forEach(key -> keys.put(key, _ -> true));
        REFUSED.forEach(key ->
                keys.put(
                        key,
                        part -> {
                            throw unsupported(part, "nodes build without " + key);
                        }));
        return Shape.keys(keys);
    }

    private static BeltException unsupported(YamlNode part, String what) {
        return part.bad(ComposeProblem.UNSUPPORTED, what)
                .withDetail(
                        "build it with docker, bring it with belt image push, and name it with image:");
    }

    private static String context(Project project, YamlNode part) {
        if (part.text().matches("[a-z]+://.*|git@.*")) {
            throw unsupported(part, "only folders of this machine are built");
        }
        return part.read(project::resolve).toString();
    }

    /// One without a value gets the operator's own; without that the Dockerfile's default counts.
    private static Map<String, Object> arguments(Project project, YamlNode part) {
        var arguments = new TreeMap<String, Object>();
        ((Map<?, ?>) Shape.VARIABLES.read(part))
                .forEach((name, value) ->
                        Optional.ofNullable((String) value)
                                .or(() -> project.variables().find((String) name))
                                .ifPresent(text -> arguments.put((String) name, text)));
        return arguments;
    }

    /// Once all files are merged: leaves `build` only in a service that is built, with its context and its platforms.
    ///
    /// @param service is changed
    static void settle(Map<String, Object> service, Findings findings) {
        boolean asked =
                Objects.toString(service.get("image"), "").isEmpty()
                        || KEY.equals(service.get(POLICY));
        if (!asked || !service.containsKey(KEY)) {
            ignore(service, findings);
            return;
        }
        Map<String, Object> build = Layer.copy(service.get(KEY));
        service.remove(POLICY);
        Object platform = service.remove(PLATFORM);
        if (platform != null) {
            build.put("platforms", List.of(platform));
        }
        Object folder = build.remove(FOLDER);
        if (folder != null) {
            build.putIfAbsent(CONTEXT, folder);
        }
        IGNORED.stream()
                .filter(key -> build.remove(key) != null)
                .forEach(key -> findings.ignored().add(KEY + "." + key));
        service.put(KEY, build);
    }

    /// For a service that is not built.
    static void ignore(Map<String, Object> service, Findings findings) {
        PENDING.stream()
                .filter(key -> service.remove(key) != null)
                .forEach(findings.ignored()::add);
    }

    /// @throws BeltException.InvalidInput with the mistake below `build` of a service that is deployed
    static void check(JsonObject service) {
        if (service.find(KEY, MISTAKE) instanceof BeltException mistake) {
            throw mistake;
        }
    }
}
