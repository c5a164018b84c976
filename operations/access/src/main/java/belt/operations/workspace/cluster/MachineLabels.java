package belt.operations.workspace.cluster;

/// The labels of machines that mean something to belt.
public final class MachineLabels {
    /// The machine label with the engine that a node should have, for when the machine is started again.
    public static final String ENGINE = "belt.engine";

    /// Its value on nodes without an engine.
    public static final String NO_ENGINE = "none";

    /// The system whose packages a machine uses, for machines that belt does not know: `debian:12`.
    public static final String SYSTEM = "belt.os";

    /// More names for a machine's server certificate, separated by commas.
    public static final String TLS_SAN = "belt.tls-san";

    /// The label of machines that were never made nodes, so that starting them does not do it.
    public static final String BARE = "belt.bare";

    /// The label of an imported machine whose engine does not listen on belt's port.
    public static final String ENGINE_PORT = "belt.engine-port";

    /// The label of machines that were imported from another program: they carry no tag of belt's, so their absence
    /// from a provider's listing proves nothing.
    public static final String IMPORTED = "imported-from";

    /// The label of machines that are kept for a while only: an RFC 3339 time, after which `belt gc` offers them.
    public static final String EXPIRES = "belt.expires-at";

    /// The label, with the value `true`, of machines that the controller of groups has made.
    public static final String AUTOSCALED = "belt.autoscaled";

    /// Who made a machine: `ada@laptop`.
    public static final String CREATOR = "belt.creator";

    /// The label of machines of a cluster that is not flat, by which `belt adopt` knows: {@link ClusterSites}.
    public static final String SITES = "belt.sites";

    private MachineLabels() {}
}
