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

    /// The images that the project can build, with their tags.
    public static Set<String> buildable(Compose compose) {
        return compose.builds().keySet().stream()
                .map(key -> ImageName.tagged(name(compose, key)))
                .collect(Collectors.toSet());
    }

    /// A service's image as written, or the name that Compose gives to its build.
    public static String name(Compose compose, String key) {
        String image = compose.content().text("services", key, "image");
        return image.isEmpty() ? compose.name() + "-" + key : image;
    }

    /// @param selected the names of services in the cluster
    /// @return those that name an image, with only their images and explicit pull policies
    public static StackSpec of(Compose compose, Set<String> selected) {
        var services = new LinkedHashMap<String, ServiceSpec>();
        var pulls = new HashMap<String, PullPolicy>();

        compose.section("services")
                .forEach((key, service) -> {
                    String name = new Namespace(compose.name(), compose).service(key);
                    String image = ImageName.tagged(service.text("image"));
                    if (selected.contains(name) && !service.text("image").isEmpty()) {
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
