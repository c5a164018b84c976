package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.core.yaml.YamlNode;
import belt.core.yaml.YamlProblem;
import belt.model.Dialect;
import belt.model.Dialect.Rule;
import belt.model.image.BuildRequest;
import belt.operations.applications.stack.PullPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// `build`, and the keys of a service that bear on it. Mistakes below `build` count only if the service is built.
final class BuildKeys {
    static final String KEY = "build";

    static final String POLICY = "pull_policy";
    static final String REFRESH = "pull_refresh_after";
    private static final String PLATFORM = "platform";
    private static final String CONTEXT = "context";

    /// Kept until it is known whether the service is built.
    static final List<String> PENDING = List.of(KEY, POLICY, REFRESH, PLATFORM);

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
                    "ulimits");
    private static final List<String> REFUSED = List.of("entitlements", "privileged", "ssh");

    static final String IMAGE_PREFIX = "docker-image://";
    static final String SERVICE_PREFIX = "service:";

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
        keys.put("tags", Shape.TEXTS);
        keys.put("extra_hosts", ServiceKeys::hosts);
        keys.put("additional_contexts", part -> additionalContexts(project, part));
        keys.put("secrets", BuildKeys::secrets);
        List.of("dockerfile", "dockerfile_inline", "target")
                .forEach(key -> keys.put(key, Shape.TEXT));
        List.of("no_cache", "pull").forEach(key -> keys.put(key, Shape.FLAG));
        IGNORED.forEach(key -> keys.put(key, _ -> true));
        REFUSED.forEach(key ->
                keys.put(
                        key,
                        part -> {
                            if (part.isList()
                                    ? part.elements().isEmpty()
                                    : !part.isMapping() && part.text().equals("false")) {
                                return false;
                            }
                            throw unsupported(part, "builds on nodes do not support " + key);
                        }));
        return Shape.keys(keys);
    }

    private static BeltException unsupported(YamlNode part, String what) {
        return part.bad(ComposeProblem.UNSUPPORTED, what)
                .withDetail(
                        "build the image with docker, upload it with belt image push, and reference it with image:");
    }

    private static String context(Project project, YamlNode part) {
        if (part.text().matches("[a-z]+://.*|git@.*")) {
            throw unsupported(part, "the build context must be a local directory");
        }
        return part.read(project::resolve).toString();
    }

    private static Map<String, Object> additionalContexts(Project project, YamlNode part) {
        Map<String, Object> contexts = Layer.copy(Shape.LABELS.read(part));
        contexts.replaceAll((name, value) -> {
            requireName(part, name);
            String source = value.toString();
            if (source.startsWith(IMAGE_PREFIX) || source.startsWith(SERVICE_PREFIX)) {
                return source;
            }
            if (source.matches("|[a-z-]+://.*|git@.*|(?s:.*\\x00.*)")) {
                throw unsupported(
                        part,
                        "the context "
                                + name
                                + " must be a directory, docker-image://IMAGE or service:NAME");
            }
            return project.resolve(source).toString();
        });
        return contexts;
    }

    /// Compose ignores a build secret's owner and mode, too.
    private static List<Object> secrets(YamlNode part) {
        var secrets = new ArrayList<Object>();
        for (YamlNode secret : part.elements()) {
            Map<String, YamlNode> keys =
                    secret.isMapping()
                            ? secret.entriesBesides(
                                    "x-", List.of("source", "target", "uid", "gid", "mode"))
                            : Map.of("source", secret);
            YamlNode source = secret.require(keys, "source");
            secrets.add(
                    new TreeMap<>(
                            Map.of(
                                    "source",
                                    source.text(),
                                    "target",
                                    requireName(
                                            secret, keys.getOrDefault("target", source).text()))));
        }
        return secrets;
    }

    private static String requireName(YamlNode part, String name) {
        if (!BuildRequest.isName(name)) {
            throw part.bad(
                    YamlProblem.BAD_VALUE,
                    "'" + name + "' is not a valid name: use letters, digits and . _ - / :");
        }
        return name;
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

    /// The merged `build` of a service, with its context and its platforms.
    ///
    /// @throws BeltException.InvalidInput with its first mistake
    static JsonObject complete(JsonObject service, Findings findings) {
        Map<String, Object> build = Layer.copy(service.members().get(KEY));
        if (build.get(MISTAKE) instanceof BeltException mistake) {
            throw mistake;
        }
        if (!service.text(PLATFORM).isEmpty()) {
            build.put("platforms", List.of(service.text(PLATFORM)));
        }
        Object folder = build.remove(FOLDER);
        if (folder != null) {
            build.putIfAbsent(CONTEXT, folder);
        }
        IGNORED.stream()
                .filter(key -> build.remove(key) != null)
                .forEach(key -> findings.ignored().add(KEY + "." + key));
        return JsonObject.of(build);
    }

    /// Whether a service runs the result of its `build`. With an `image` as well, `docker stack deploy` pulls that. Compose builds it, but
    /// also runs projects that are distributed without their sources.
    static boolean isBuilt(JsonObject service, Dialect dialect) {
        if (!service.has(KEY)) {
            return false;
        }
        if (service.text("image").isEmpty() || service.text(POLICY).equals(KEY)) {
            return true;
        }
        JsonObject build = service.object(KEY);
        Path context = Path.of(build.text(build.has(CONTEXT) ? CONTEXT : FOLDER));
        return dialect.has(Rule.BUILD_AND_PULL_POLICY)
                && !service.text(POLICY).equals("always")
                && (build.has(MISTAKE)
                        || build.has("dockerfile_inline")
                        || Files.exists(dockerfile(context, build)));
    }

    /// The image that a service may pull instead of building it; empty if there is none.
    static String publishedImage(JsonObject service, Dialect dialect) {
        return dialect.has(Rule.BUILD_AND_PULL_POLICY)
                        && !Set.of(KEY, "never").contains(service.text(POLICY))
                ? service.text("image")
                : "";
    }

    static Path dockerfile(Path context, JsonObject build) {
        return context.resolve(
                build.text("dockerfile").isEmpty() ? "Dockerfile" : build.text("dockerfile"));
    }

    /// For a service that is not built.
    static void ignore(Map<String, Object> service, Dialect dialect, Findings findings) {
        (dialect.has(Rule.BUILD_AND_PULL_POLICY) ? List.of(KEY, PLATFORM) : PENDING)
                .stream()
                        .filter(key -> service.remove(key) != null)
                        .forEach(findings.ignored()::add);
    }

    /// @return empty if the policy is invalid
    static Optional<PullPolicy> findPolicy(JsonObject service) {
        return PullPolicy.parse(service.text(POLICY), service.text(REFRESH));
    }
}
