package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceType;

/// Exists once belt's state has moved from labels and secrets to resources. It is rewritten with every resource that older clients see as a
/// cluster label, so its version serves as their optimistic lock.
public record MigrationMarker() {
    public static final ResourceType<MigrationMarker> KIND =
            new ResourceType<>("state-migration", MigrationMarker.class, ResourceAccess.INTERNAL);

    /// The name of the only resource of this kind.
    public static final String NAME = "current";
}
