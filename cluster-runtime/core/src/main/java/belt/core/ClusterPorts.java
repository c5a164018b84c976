package belt.core;

/// The ports that nodes use among each other by default. docs/reference/firewall.md says who must reach which.
public final class ClusterPorts {
    /// The Docker API over TLS.
    public static final int API = 2376;

    /// Where nodes join and agents hold their sessions.
    public static final int CLUSTER = 2377;

    public static final int RAFT = 2378;
    public static final int PROBES = 7946;

    /// Where a node that holds images of the cluster passes them on.
    public static final int IMAGES = 7947;

    public static final int VXLAN = 4789;

    /// Where the mesh reaches processes on a node's own network: above the ports that Linux gives to clients, and above
    /// those from which the doctor's packets come.
    public static final int FIRST_OF_PROCESSES = 64_000;

    public static final int LAST_OF_PROCESSES = 65_535;

    private ClusterPorts() {}
}
