package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.model.Dialect;
import belt.model.ServiceName;
import belt.model.preview.Blank;
import belt.operations.applications.image.BuildDefinition;
import belt.operations.workspace.invocation.RequestProblem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// An application as one or several compose files describe it: merged, with variables filled in, all in the long form and every path
/// absolute.
///
/// @param content the sections that the files have, `services` first
/// @param places where services, entries of sections, and the names that services use stand: `web`, `/networks/back`, `web/networks/back`
/// @param notices messages for the operator, a line each
/// @param dialect the dialect whose behaviour the application gets
/// @param directory the project directory, to which the files' paths were relative
/// @param variables looks up a variable in the operator's environment and then in `.env`
/// @param builds by service
/// @param inactive the services whose profiles are not enabled
public record Compose(
        JsonObject content,
        Map<String, String> places,
        List<String> notices,
        Dialect dialect,
        Path directory,
        Function<String, Optional<String>> variables,
        Map<String, BuildDefinition> builds,
        Map<String, JsonObject> inactive,
        VariableUse variableUse) {
    public Compose {
        places = Map.copyOf(places);
        notices = List.copyOf(notices);
        builds = Map.copyOf(builds);
    }

    /// Without builds.
    public Compose(
            JsonObject content,
            Map<String, String> places,
            List<String> notices,
            Dialect dialect,
            Path directory,
            Function<String, Optional<String>> variables,
            VariableUse variableUse) {
        this(
                content,
                places,
                notices,
                dialect,
                directory,
                variables,
                Map.of(),
                Map.of(),
                variableUse);
    }

    Compose withBuilds(Map<String, BuildDefinition> other) {
        return new Compose(
                content,
                places,
                notices,
                dialect,
                directory,
                variables,
                other,
                inactive,
                variableUse);
    }

    /// Whether only builds use a secret, so that the cluster must not store it.
    boolean isBuildSecret(String name) {
        return builds.values().stream()
                        .flatMap(build -> build.secrets().values().stream())
                        .anyMatch(secret -> secret.name().equals(name))
                && section("services").values().stream()
                        .flatMap(service -> service.objects("secrets").stream())
                        .noneMatch(secret -> secret.text("source").equals(name));
    }

    /// The files from which it has read variables, including those under `env_file`.
    public Set<Path> variableFiles() {
        return variableUse.files();
    }

    /// The name that the files give the application; empty if they give none.
    public String name() {
        return content.text("name");
    }

    /// The entries of a section by name, in the files' order.
    ///
    /// @param name `services`, `networks`, `volumes`, `secrets` or `configs`
    public Map<String, JsonObject> section(String name) {
        var entries = new LinkedHashMap<String, JsonObject>();
        content.object(name)
                .members()
                .forEach((key, value) ->
                        entries.put(
                                key,
                                value instanceof Map<?, ?> map
                                        ? JsonObject.of(map)
                                        : JsonObject.empty()));
        return entries;
    }

    /// Where an entry of another section stands.
    public String place(String section, String name) {
        return places.getOrDefault(path(section, name), name);
    }

    public static String path(String section, String name) {
        return "/" + section + "/" + name; // no service's name begins so
    }

    /// Where a service stands, `compose.yaml:3:5`.
    public String place(String service) {
        return places.getOrDefault(service, service);
    }

    Compose withNotices(List<String> others) {
        return new Compose(
                content,
                places,
                others,
                dialect,
                directory,
                variables,
                builds,
                inactive,
                variableUse);
    }

    Compose withInactive(Map<String, JsonObject> others) {
        return new Compose(
                content,
                places,
                notices,
                dialect,
                directory,
                variables,
                builds,
                others,
                variableUse);
    }

    /// The notices, unless the project's stored secrets are not known yet and could change them.
    public List<String> certainNotices() {
        return variableUse.stored().isProvisional() ? List.of() : notices;
    }

    /// Sorted, so that the same files give the same request.
    public List<Blank> blanks() {
        return variableUse.blanks().stream()
                .sorted(Comparator.comparing(Blank::key).thenComparing(Blank::text))
                .toList();
    }

    /// The active services that have an `env_file`.
    public List<String> servicesWithEnvFile() {
        return services().stream().filter(key -> places.containsKey(key + "/env_file")).toList();
    }

    /// The names of the active services in the files.
    public Set<String> services() {
        return keys("services");
    }

    /// The name of a service in the cluster.
    public String serviceName(String stack, String key) {
        if (!dialect.has(Dialect.Rule.MAPPED_NAMES)) {
            return ServiceName.of(stack, key);
        }
        var keys = new ArrayList<>(content.object("services").members().keySet());
        keys.addAll(inactiveServices());
        return ServiceName.of(stack, key, keys);
    }

    public Set<String> serviceNames(String stack, Collection<String> keys) {
        return keys.stream().map(key -> serviceName(stack, key)).collect(Collectors.toSet());
    }

    public Set<String> inactiveServices() {
        return inactive.keySet();
    }

    /// The names of a section's entries.
    public Set<String> keys(String section) {
        return section(section).keySet();
    }

    /// Overrides the number of replicas that the files give a service.
    public void setReplicas(String service, long replicas) {
        ProjectReader.requireService(name(), services(), service);
        if (content.text("services", service, "deploy", "mode").startsWith("global")) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "service " + service + " is global, so it cannot be scaled");
        }
        content.put(replicas, "services", service, "deploy", "replicas");
    }
}
