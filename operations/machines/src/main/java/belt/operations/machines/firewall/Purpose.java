package belt.operations.machines.firewall;

/// Why belt sets a rule by itself, beside those that every cluster has.
public enum Purpose {
    /// A service publishes the port.
    PUBLISHED,

    /// The cluster has several sites.
    SITES,

    /// The stack of `belt monitor` exists.
    MONITOR
}
