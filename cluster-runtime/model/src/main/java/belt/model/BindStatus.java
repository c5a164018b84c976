package belt.model;

import java.util.List;

/// What a node knows about a volume that replaces a bind mount and has been filled.
///
/// @param seedOnly whether the volume has received local files only once, so that a local copy may be arbitrarily stale
/// @param unchanged whether it holds exactly what was shipped; false for a database file, and if it is too large to check
/// @param singleFile whether the mount's source is a file that is not empty
/// @param users the projects that have mounted it, the most recent last
/// @param copies files that `compose run` has copied to a checkout, which has not shipped them since; the list may be incomplete
public record BindStatus(
        boolean seedOnly,
        boolean unchanged,
        boolean singleFile,
        List<User> users,
        List<Copy> copies) {
    /// @param path in the volume
    /// @param digest the SHA-256 of the content that both had
    /// @param checkout see {@link Shipment#checkout}
    public record Copy(String path, String digest, String checkout) {}

    /// The body of the request that records them.
    public record Copies(List<Copy> files) {}

    /// @param project empty if an older version deployed it
    /// @param checkout see {@link Shipment#checkout}; empty if an older version deployed it
    /// @param origin the path of the project directory
    public record User(String project, String checkout, String origin) {}

    public BindStatus {
        users = List.copyOf(users);
        copies = List.copyOf(copies);
    }

    public BindStatus(boolean seedOnly, boolean unchanged, boolean singleFile, List<User> users) {
        this(seedOnly, unchanged, singleFile, users, List.of());
    }

    /// Whether another node may recreate the volume without an operator's consent. A directory does not qualify, because programs commonly save their state to one as they stop.
    public boolean isReplaceable() {
        return unchanged && singleFile && !seedOnly;
    }
}
