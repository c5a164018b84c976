package belt.operations.applications.image;

import belt.model.Mount;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.stream.Collectors;

/// How the image of a service is built.
///
/// @param constraints the service's, which determine the image's architecture
/// @param volumes the names of the volumes that it mounts
/// @param published the registry image that can take the place of the build; empty if there is none
public record ServiceBuild(
        String service,
        BuildSource source,
        List<String> constraints,
        List<String> volumes,
        String published) {
    public static ServiceBuild of(ServiceSpec spec, BuildSource source, String published) {
        return new ServiceBuild(
                spec.name(),
                source,
                spec.task().placement().constraints(),
                spec.container().mounts().stream()
                        .filter(mount -> mount.type().equals("volume"))
                        .map(Mount::source)
                        .toList(),
                published);
    }

    public ServiceBuild withoutPublished() {
        return new ServiceBuild(service, source, constraints, volumes, "");
    }

    /// The image's name, without a digest.
    public String image() {
        return source.image().name();
    }

    /// The detail of its line in a plan.
    public String describe() {
        String bases =
                source.inBuildOrder(_ -> true).stream()
                        .filter(each -> !each.equals(source))
                        .map(each -> each.image().repository())
                        .collect(Collectors.joining(", "));
        return "built on a node"
                + (source.buildKitReasons().isEmpty() ? "" : " with BuildKit")
                + (bases.isEmpty() ? "" : ", after " + bases);
    }
}
