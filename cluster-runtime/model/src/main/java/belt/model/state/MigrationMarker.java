package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceType;
import belt.model.StoredResource;

/// Says that belt's own state is stored as resources. A cluster has it from its creation or its migration.
public record MigrationMarker() {
    public static final ResourceType<MigrationMarker> KIND =
            new ResourceType<>("state-migration", MigrationMarker.class, ResourceAccess.INTERNAL);

    /// The name of the only resource of this kind.
    public static final String NAME = "current";

    public static StoredResource resource() {
        return KIND.encode(NAME, new MigrationMarker());
    }
}
