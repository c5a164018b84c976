package belt.model;

import belt.core.RandomId;
import java.util.stream.Stream;

/// Identifies the data in a volume. It is stored in the volume's claim and next to the data on the node.
///
/// @param id identifies the data set. A move keeps it; starting over with other data creates a new one
/// @param copy identifies one copy of the data set on one disk
/// @param generation increases each time a copy replaces another one under the same volume name
public record VolumeIdentity(String id, String copy, long generation) {
    /// The identity of a new data set.
    public static VolumeIdentity create() {
        return new VolumeIdentity(RandomId.next(), RandomId.next(), 1);
    }

    /// The identity of a copy that is going to replace this one.
    public VolumeIdentity nextCopy() {
        return new VolumeIdentity(id, RandomId.next(), generation + 1);
    }

    /// Whether this is a later copy of the same data set.
    public boolean isNewerThan(VolumeIdentity other) {
        return id.equals(other.id) && generation > other.generation;
    }

    /// This identity with a generation above those of the others.
    public VolumeIdentity after(Stream<VolumeIdentity> others) {
        return new VolumeIdentity(
                id,
                copy,
                others.mapToLong(each -> each.generation + 1).reduce(generation, Math::max));
    }
}
