package belt.provider;

/// Where other machines reach a machine. The operator uses {@link Machine#addresses} instead.
///
/// @param site the name of its {@link Site}; empty for the default site
/// @param clusterAddress where machines of its site reach it: an address, or for a server that the operator described
///     also a host name or the name of an interface; empty if unknown
/// @param publicAddress where other sites reach it, which need not be on an interface; empty if it has none
public record MachineNetwork(String site, String clusterAddress, String publicAddress) {
    /// Nothing is known: the machine is in the default site, at the operator's address.
    public static final MachineNetwork UNKNOWN = new MachineNetwork("", "", "");
}
