package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.json.JsonObject;
import java.util.Map;
import java.util.Set;

/// Checks that everything a service refers to is defined.
final class References {
    private References() {}

    /// @param unset variables that the files use and that are not set
    /// @throws BeltException.InvalidInput naming the place of the use, and the nearest name that is defined
    static void check(Compose compose, String name, JsonObject service, Set<String> unset) {

        if (service.text("image").isEmpty() && !service.has(BuildKeys.KEY)) {
            throw ServiceReader.withoutImage(compose.place(name), name, unset);
        }
        for (String network : service.object("networks").members().keySet()) {
            if (!network.equals("default")) {
                require(compose, name, "networks", network);
            }
        }
        for (JsonObject mount : service.objects("volumes")) {
            String source = mount.text("source");
            boolean group = source.startsWith("group:");
            boolean named = mount.text("type").equals("volume") && !source.isEmpty();
            if (named || mount.text("type").equals("cluster") && !group) {
                require(compose, name, "volumes", source);
            }
        }
        for (String section : java.util.List.of("secrets", "configs")) {
            service.objects(section)
                    .forEach(file -> require(compose, name, section, file.text("source")));
        }
        String credentials = service.text("credential_spec", "config");
        if (!credentials.isEmpty()) {
            require(compose, name, "configs", credentials);
        }
    }

    /// Rejects a required dependency on a service that no profile defines.
    static void checkDependencies(Compose compose, String name, JsonObject service) {
        for (String other : service.object(DependsOn.KEY).members().keySet()) {
            if (!DependsOn.isOptional(service.object(DependsOn.KEY, other))) {
                require(compose, name, "services", other);
            }
        }
    }

    private static void require(Compose compose, String service, String section, String name) {
        if (compose.content().find(section) instanceof Map<?, ?> entries
                && entries.containsKey(name)) {
            return;
        }
        Map<String, JsonObject> defined = compose.section(section);
        String place =
                compose.places()
                        .getOrDefault(
                                ServiceReader.path(service, section, name), compose.place(service));
        String hint = Nearest.hint(name, defined.keySet());
        throw new BeltException.InvalidInput(
                        ComposeProblem.UNDEFINED,
                        place + ": " + name + " is not defined under " + section)
                .withDetail(
                        hint.isEmpty()
                                ? "add "
                                        + section
                                        + ": {"
                                        + name
                                        + ": …} at the top level of the file"
                                : hint);
    }
}
