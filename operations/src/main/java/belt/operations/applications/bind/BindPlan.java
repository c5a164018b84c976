package belt.operations.applications.bind;

import belt.model.ServiceSpec;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a deployment makes of a project's bind mounts.
///
/// @param services by name, with their final mounts and claims
/// @param notices warnings for the operator
public record BindPlan(
        Map<String, ServiceSpec> services, List<Source> sources, List<String> notices) {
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
}
