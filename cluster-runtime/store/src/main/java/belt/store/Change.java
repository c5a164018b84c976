package belt.store;

import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.Network;
import belt.model.Node;
import belt.model.Service;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.VolumeClaim;
import org.jspecify.annotations.Nullable;

/// What a commit or a soft change did to one object; `before` is null for a creation, `after` for a removal.
public sealed interface Change {
    record OfCluster(@Nullable Cluster before, Cluster after) implements Change {}

    record OfNode(@Nullable Node before, @Nullable Node after) implements Change {}

    record OfService(@Nullable Service before, @Nullable Service after) implements Change {}

    record OfFile(@Nullable StoredFile before, @Nullable StoredFile after) implements Change {}

    record OfNetwork(@Nullable Network before, @Nullable Network after) implements Change {}

    record OfAttached(@Nullable AttachedContainer before, @Nullable AttachedContainer after)
            implements Change {}

    record OfClaim(@Nullable VolumeClaim before, @Nullable VolumeClaim after) implements Change {}

    record OfResource(@Nullable StoredResource before, @Nullable StoredResource after)
            implements Change {}

    record OfTask(@Nullable Task before, @Nullable Task after) implements Change {}

    /// Everything may have changed: a snapshot was loaded or the soft state was dropped. Read the tables again.
    record OfEverything() implements Change {}
}
