package belt.operations.applications.image;

import java.util.List;
import java.util.stream.Collectors;

/// How the image of a service is built.
///
/// @param constraints the service's, which determine the image's architecture
public record ServiceBuild(BuildSource source, List<String> constraints) {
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
