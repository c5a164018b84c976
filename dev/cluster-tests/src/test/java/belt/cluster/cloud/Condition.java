package belt.cluster.cloud;

/// Optional properties of real clouds and networks. Each makes a {@link CloudBed} slower.
public enum Condition {
    /// Machines start without Docker Engine, nftables, iptables and dnsmasq.
    NO_ENGINE,
    /// A new Hetzner server gets its private interface only after its user data has started to run.
    LATE_NETWORK,
    /// Packets between public addresses are delayed, and some are lost; see {@link LongDistanceLink}.
    DISTANCE,
    /// The laptop's router blocks ports 80 and 443, so web servers and registries are reachable only through an HTTP proxy.
    PROXY
}
