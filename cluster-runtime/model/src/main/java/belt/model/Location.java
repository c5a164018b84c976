package belt.model;

/// Where a node stands among the networks of the world. Nodes of one site reach each other by their advertised
/// addresses, nodes of different sites by their public ones.
///
/// @param site its site's name; empty for the default site
/// @param publicAddress the address at which other sites reach it; empty if it has none, and can only dial out
public record Location(String site, String publicAddress) {
    /// In the default site, without a public address.
    public static final Location DEFAULT = new Location("", "");

    /// The address at which a node of a site reaches a port of this node.
    ///
    /// @param address `host:port` within this node's site; empty stays empty
    public String reach(String address, String fromSite) {
        if (site.equals(fromSite) || publicAddress.isEmpty() || address.isEmpty()) {
            return address;
        }
        String host = publicAddress.indexOf(':') < 0 ? publicAddress : "[" + publicAddress + "]";
        return host + address.substring(address.lastIndexOf(':'));
    }
}
