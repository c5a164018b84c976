package belt.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A step of a volume handover or a snapshot that only a node can take. The leader repeats it until it has stored the result, so it must be repeatable.
///
/// @param identity for `CHECK_UNUSED`, that of the copy that will replace the data on this node, if any
/// @param retained the id of the copy to restage; otherwise empty
/// @param services for a check, the names of the services whose containers are about to stop, and are waited for
/// @param error empty unless it is done and has failed
/// @param parts for `SNAPSHOT`, all its volumes; `volume` is the first
public record DiskOrder(
        String id,
        NodeId node,
        Kind kind,
        String volume,
        @Nullable VolumeIdentity identity,
        String retained,
        List<String> services,
        boolean done,
        String error,
        List<Part> parts) {
    public enum Kind {
        /// Fails if a running container mounts the volume, or writes to a path of the node that the copy will replace.
        CHECK_UNUSED,
        /// Stages a retained copy under the identity.
        RESTAGE,
        /// Replaces a claimed path of the node with its sealed copy, because a claim cannot name such a copy.
        REPLACE_PATH,
        /// Turns the volume into a retained copy, provided that it has the identity.
        RETIRE,
        /// Deletes what is staged under the identity.
        DISCARD,
        /// Fails with the reason why the volume does not have the identity that its claim names. Changes nothing.
        CHECK_ACTIVE,

        /// Makes retained copies that show several volumes at one moment.
        SNAPSHOT
    }

    /// @param identity the one that the volume must have
    /// @param copy the id of the copy to make
    public record Part(String volume, VolumeIdentity identity, String copy) {}

    /// @param order its id
    /// @param error empty after a success
    public record Result(String order, String error) {}

    public DiskOrder {
        services = List.copyOf(services);
        parts = List.copyOf(parts);
    }

    public DiskOrder(
            String id,
            NodeId node,
            Kind kind,
            String volume,
            @Nullable VolumeIdentity identity,
            String retained,
            List<String> services,
            boolean done,
            String error) {
        this(id, node, kind, volume, identity, retained, services, done, error, List.of());
    }

    public static DiskOrder snapshot(String id, NodeId node, List<Part> parts) {
        return new DiskOrder(
                id,
                node,
                Kind.SNAPSHOT,
                parts.getFirst().volume(),
                null,
                "",
                List.of(),
                false,
                "",
                parts);
    }

    public DiskOrder finished(String problem) {
        return new DiskOrder(
                id, node, kind, volume, identity, retained, services, true, problem, parts);
    }

    public boolean succeeded() {
        return done && error.isEmpty();
    }
}
