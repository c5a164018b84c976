package belt.model;

/// Who may use the resources of one kind.
///
/// @param read covers names and payloads; the resource API never returns secret content
/// @param mountedBy the only service that may mount the secret content; empty if none may
public record ResourceAccess(Level read, Level write, Level remove, String mountedBy) {
    /// Not available through the resource API.
    public static final ResourceAccess INTERNAL = of(Level.LEADER, Level.LEADER);

    /// The least privileged role that has access. Each level includes those before it.
    public enum Level {
        READ,
        DEPLOY,
        ADMIN,
        /// Only the leader's own code.
        LEADER
    }

    public static ResourceAccess of(Level read, Level write) {
        return new ResourceAccess(read, write, write, "");
    }

    public ResourceAccess withRemove(Level other) {
        return new ResourceAccess(read, write, other, mountedBy);
    }

    public ResourceAccess withMountedBy(String service) {
        return new ResourceAccess(read, write, remove, service);
    }
}
