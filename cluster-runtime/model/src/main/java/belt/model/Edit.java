package belt.model;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a change did to one object: `before` is null for a creation, `after` for a removal. Stored by position: new cases
/// are only added at the end.
public sealed interface Edit {
    /// The kind of a change to a section of the cluster file, such as `dns`. Its values are not kept.
    String SETTINGS = "settings";

    /// The kind of a change of a stored secret, whose name is `PROJECT/NAME`.
    String STORED_SECRET = "stored-secret";

    /// The kind of a change that leaves a project, which it names, in maintenance.
    String MAINTENANCE_ON = "maintenance-on";

    String MAINTENANCE_OFF = "maintenance-off";

    record OfService(ServiceId id, @Nullable ServiceSpec before, @Nullable ServiceSpec after)
            implements Edit {}

    /// @param hostname its name at that time
    record OfNode(NodeId id, String hostname, @Nullable NodeSpec before, @Nullable NodeSpec after)
            implements Edit {}

    record OfNetwork(String id, @Nullable NetworkSpec before, @Nullable NetworkSpec after)
            implements Edit {}

    /// A secret's or config's labels; its content is not kept here.
    record OfFile(
            FileKind kind, String id, String name, @Nullable Labels before, @Nullable Labels after)
            implements Edit {}

    record Labels(Map<String, String> values) {
        public Labels {
            values = Map.copyOf(values);
        }
    }

    record OfCluster(ClusterSpec before, ClusterSpec after) implements Edit {}

    /// A change whose specs were too large to be kept, a change of {@link #SETTINGS}, an {@link AccessEvent} or a {@link Deployment#FAILURE}.
    ///
    /// @param kind `service`, `network`, …
    record OfLarge(String kind, String name) implements Edit {}
}
