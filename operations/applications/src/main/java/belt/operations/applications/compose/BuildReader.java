package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.model.Dialect;
import belt.model.image.BuildOptions;
import belt.operations.applications.image.BuildDefinition;
import belt.operations.applications.image.BuildDefinition.Context;
import belt.operations.applications.image.BuildDefinition.SecretSource;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Decides which services of the merged files are built, and reads their builds.
final class BuildReader {
    private final Project project;
    private final Compose compose;
    private final Map<String, BuildDefinition> builds = new TreeMap<>();

    /// @param compose with the services of all profiles
    BuildReader(Project project, Compose compose) {
        this.project = project;
        this.compose = compose;
    }

    /// @param services those that are deployed. Only the built ones keep their `build`
    Map<String, BuildDefinition> read(Map<String, JsonObject> services) {
        var built = new TreeMap<String, JsonObject>();
        services.forEach((name, service) -> {
            if (BuildKeys.isBuilt(service, compose.dialect())) {
                built.put(name, BuildKeys.complete(service, project.findings()));
            }
        });
        built.keySet().forEach(name -> add(name, built.keySet()));
        services.replaceAll((name, service) -> {
            Map<String, Object> keys = Layer.copy(service.members());
            JsonObject build = built.get(name);
            if (build == null) {
                BuildKeys.ignore(keys, compose.dialect(), project.findings());
            } else {
                BuildKeys.PENDING.forEach(keys::remove);
                if (compose.dialect().has(Dialect.Rule.BUILD_AND_PULL_POLICY)
                        && Set.of("build", "never").contains(service.text(BuildKeys.POLICY))) {
                    keys.put(BuildKeys.POLICY, service.text(BuildKeys.POLICY));
                }
                keys.put(BuildKeys.KEY, build.members());
            }
            return JsonObject.of(keys);
        });
        return builds;
    }

    /// Adds a build, and those of the services that it names as contexts.
    private void add(String name, Set<String> deployed) {
        JsonObject service = compose.section("services").get(name);
        if (service == null || !service.has(BuildKeys.KEY) || builds.containsKey(name)) {
            return;
        }
        BuildDefinition build = definition(name, service, deployed.contains(name));
        builds.put(name, build);
        for (Context context : build.contexts().values()) {
            if (context instanceof Context.Service(String other)) {
                add(other, deployed);
            }
        }
    }

    private BuildDefinition definition(String name, JsonObject service, boolean deployed) {
        JsonObject build = BuildKeys.complete(service, project.findings());
        String place = compose.place(name + "/" + BuildKeys.KEY);
        Path directory = Path.of(build.text("context"));
        var contexts = new HashMap<String, Context>();
        build.textMap("additional_contexts")
                .forEach((key, source) -> contexts.put(key, context(source)));
        var secrets = new HashMap<String, SecretSource>();
        build.objects("secrets")
                .forEach(each ->
                        secrets.put(each.text("target"), secret(place, each.text("source"))));
        build.textMap("args")
                .values()
                .forEach(value ->
                        project.variables().stored().refuseIn(value, place, "a build argument"));
        return new BuildDefinition(
                place,
                directory,
                BuildKeys.dockerfile(directory, build),
                build.text("dockerfile_inline"),
                new BuildOptions(
                        build.text("target"),
                        build.textMap("args"),
                        build.textMap("labels"),
                        build.text("network"),
                        build.flag("no_cache"),
                        build.flag("pull")),
                build.texts("platforms"),
                contexts,
                secrets,
                build.texts("extra_hosts"),
                Stream.concat(Stream.of(service.text("image")), build.texts("tags").stream())
                        .filter(image -> deployed && !image.isEmpty())
                        .toList(),
                deployed);
    }

    private static Context context(String source) {
        if (source.startsWith(BuildKeys.IMAGE_PREFIX)) {
            return new Context.Image(source.substring(BuildKeys.IMAGE_PREFIX.length()));
        }
        return source.startsWith(BuildKeys.SERVICE_PREFIX)
                ? new Context.Service(source.substring(BuildKeys.SERVICE_PREFIX.length()))
                : new Context.Directory(Path.of(source));
    }

    private SecretSource secret(String place, String name) {
        JsonObject secret = compose.section("secrets").get(name);
        if (secret == null) {
            throw new BeltException.InvalidInput(
                    ComposeProblem.UNDEFINED,
                    place + ": the build secret " + name + " is not defined under secrets");
        }
        if (secret.has("file")) {
            return new SecretSource.File(name, Path.of(secret.text("file")));
        }
        if (!secret.has("environment")) {
            throw new BeltException.InvalidInput(
                    ComposeProblem.UNSUPPORTED,
                    place
                            + ": the build secret "
                            + name
                            + " must come from a file or an environment variable");
        }
        Optional<String> value = project.variables().find(secret.text("environment"));
        project.variables().stored().refuseIn(value.orElse(""), place, "the build secret " + name);
        if (value.isEmpty()) {
            project.findings().unset().add(secret.text("environment"));
        }
        return new SecretSource.Value(name, Secret.of(value.orElse("")));
    }
}
