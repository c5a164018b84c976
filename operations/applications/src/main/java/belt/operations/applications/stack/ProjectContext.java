package belt.operations.applications.stack;

import belt.model.state.StackReleases;
import java.util.Set;

/// What distinguishes a renamed project or service from an additional one.
///
/// @param inactive the names of the services whose profiles are not enabled
public record ProjectContext(StackReleases.Origin origin, Set<String> inactive) {
    public static final ProjectContext NONE =
            new ProjectContext(StackReleases.Origin.UNKNOWN, Set.of());
}
