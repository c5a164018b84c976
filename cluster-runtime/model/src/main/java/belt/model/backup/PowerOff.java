package belt.model.backup;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.TypedResource;

/// Confirms that the machine of a node was off while the node was down. Even if the machine has booted since, it starts no task on a claimed
/// volume until the node has reconnected, which changes the node's version. The resource is named after the node's id.
///
/// @param nodeVersion read before the provider was asked
public record PowerOff(long nodeVersion) {
    public static final ResourceType<PowerOff> KIND =
            new ResourceType<>(
                    "power-off",
                    PowerOff.class,
                    ResourceAccess.of(ResourceAccess.Level.READ, ResourceAccess.Level.ADMIN));

    /// Whether the node is unchanged since the confirmation. A recovery that commits writes both in one transaction, so that the confirmation
    /// remains valid for the node's other volumes.
    public static boolean isValid(TypedResource<PowerOff> stored, long nodeVersion) {
        return nodeVersion == stored.value().nodeVersion()
                || nodeVersion == stored.meta().version();
    }
}
