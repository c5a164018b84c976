package belt.model;

/// The last use of a port that the cluster can allocate. A firewall rule or a client may outlive the service, so other services get the
/// port only when no unused one is left.
public record PortUse(String service, int target) {
    public static final ResourceType<PortUse> KIND =
            new ResourceType<>("port-use", PortUse.class, ResourceAccess.INTERNAL);

    /// The range from which ports are allocated, including both ends.
    public static final int FIRST = 30_000;

    public static final int LAST = 32_767;

    /// The name of the resource for a published port.
    public static String name(PortConfig port) {
        return port.protocol() + "-" + port.published();
    }
}
