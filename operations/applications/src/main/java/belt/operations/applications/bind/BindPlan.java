package belt.operations.applications.bind;

import belt.core.FileFailure;
import belt.model.ServiceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What a deployment makes of a project's bind mounts.
///
/// @param services by name, with their final mounts and claims
/// @param notices warnings for the operator
/// @param directories the missing sources to create on the operator's machine
public record BindPlan(
        Map<String, ServiceSpec> services,
        List<Source> sources,
        List<String> notices,
        List<Path> directories) {
    /// @param description what the plan says about it
    /// @param content the files that the cluster needs; null if none
    public record Source(String path, String description, @Nullable BindImage content) {}

    /// Reads the sources, and changes nothing.
    ///
    /// @param labels for the volumes
    /// @throws BeltException.InvalidInput if a source cannot be shipped
    public static BindPlan of(
            String stack,
            Map<String, String> labels,
            Map<String, ServiceSpec> services,
            List<Bind> binds,
            BindState state) {
        return new BindPlanner(
                        stack,
                        labels,
                        services,
                        binds.stream()
                                .filter(bind -> services.containsKey(bind.service()))
                                .toList(),
                        state)
                .plan();
    }

    /// Creates the missing sources, as Compose does. The deployment does not depend on them, so a checkout may be read-only.
    public void createDirectories(Consumer<String> warnings) {
        for (Path directory : directories) {
            try {
                if (Files.notExists(directory, LinkOption.NOFOLLOW_LINKS)) {
                    Files.setAttribute(
                            Files.createDirectories(directory),
                            "unix:mode",
                            LocalFiles.DIRECTORY_MODE);
                }
            } catch (IOException e) {
                warnings.accept("cannot create " + directory + ": " + FileFailure.reason(e));
            }
        }
    }
}
