package belt.model.state;

import belt.model.ResourceAccess;
import belt.model.ResourceType;

/// Marks the resource whose secret content recognizes the values that a service's credentials or a stored secret have had.
///
/// @param project empty for a service of the cluster file
/// @param owner the name of the service or stored secret
public record ValueHistory(String project, String owner, boolean ofService) {
    public static final ResourceType<ValueHistory> KIND =
            new ResourceType<>("value-history", ValueHistory.class, ResourceAccess.INTERNAL);

    public String resourceName() {
        return project + (ofService ? "/service/" : "/secret/") + owner;
    }
}
