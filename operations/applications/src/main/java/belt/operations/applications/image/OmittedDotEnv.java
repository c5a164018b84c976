package belt.operations.applications.image;

import belt.model.ServiceSpec;
import belt.operations.workspace.file.OperatorFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A `.env` that a Dockerfile would copy with its directory, if it were not withheld.
///
/// @param name its path in the build context
/// @param interpolated whether the Compose files use a variable
/// @param unfilteredTag the tag that the same build has with all its files, as in earlier versions; reads the context again
public record OmittedDotEnv(
        Path file, String name, Predicate<String> interpolated, Supplier<String> unfilteredTag) {
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?m)^[ \\t]*(?:export +)?(?!COMPOSE_)([\\w.-]+)[ \\t]*=");

    /// The variables that neither the Compose files use nor the service receives. Only the build or the application can be their reader.
    public List<String> unexplained(ServiceSpec service) {
        Set<String> received =
                service.container().env().stream()
                        .map(each -> each.split("=", 2)[0])
                        .collect(Collectors.toSet());
        return ASSIGNMENT
                .matcher(OperatorFile.text(file))
                .results()
                .map(line -> line.group(1))
                .filter(interpolated.or(received::contains).negate())
                .distinct()
                .toList();
    }
}
