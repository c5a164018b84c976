package belt.operations.applications.stack;

import belt.operations.applications.image.BuildSource;
import java.util.List;

/// How the image of a service is built.
///
/// @param constraints the service's, which determine the image's architecture
public record ServiceBuild(BuildSource source, List<String> constraints) {
    /// The image's name, without a digest.
    String image() {
        return source.image().name();
    }
}
