package belt.model.backup;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import java.util.List;

/// The result of the autoscaler's last trial query for the healthy nodes whose volumes have automatic recovery.
///
/// @param unknown the ids of the nodes whose machines no provider reported as running, sorted
public record PowerCoverage(List<String> unknown) {
    public static final ResourceType<PowerCoverage> KIND =
            new ResourceType<>(
                    "power-coverage",
                    PowerCoverage.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.ADMIN));

    /// The name of the only resource of this kind.
    public static final String NAME = "current";

    public PowerCoverage {
        unknown = unknown.stream().sorted().toList();
    }
}
