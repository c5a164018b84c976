package belt.operations.applications.compose;

import belt.core.StackLabel;
import belt.model.ServiceSpec;
import belt.model.image.ImageName;
import belt.operations.applications.stack.PullPolicy;
import belt.operations.applications.stack.StackSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The images that a project's files name. Unlike {@link ProjectConverter}, this reads no secrets or build contexts, which may not exist
/// before the project is set up.
public final class ProjectImages {
    private ProjectImages() {}

    /// @param selected the names of services in the cluster
    /// @return those that are not built, with only their images and explicit pull policies
    public static StackSpec of(Compose compose, Set<String> selected) {
        var services = new LinkedHashMap<String, ServiceSpec>();
        var pulls = new HashMap<String, PullPolicy>();
        Set<String> built =
                compose.builds().keySet().stream()
                        .map(key ->
                                ImageName.tagged(compose.content().text("services", key, "image")))
                        .collect(Collectors.toSet());
        compose.section("services")
                .forEach((key, service) -> {
                    String name = new Namespace(compose.name(), compose).service(key);
                    String image = ImageName.tagged(service.text("image"));
                    if (selected.contains(name) && !built.contains(image)) {
                        services.put(
                                name,
                                ServiceSpec.ofImage(name, image)
                                        .withLabel(StackSpec.IMAGE_LABEL, image)
                                        .withLabel(StackLabel.NAME, compose.name())
                                        .withDialect(compose.dialect()));
                        if (!service.text("pull_policy").isEmpty()) {
                            BuildKeys.findPolicy(service)
                                    .ifPresent(policy -> pulls.put(name, policy));
                        }
                    }
                });
        return StackSpec.ofObjects(Map.of(), services).withPulls(pulls);
    }
}
