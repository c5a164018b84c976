package belt.operations.workspace.discovery;

import belt.core.BeltException;

/// The address of an engine or of a store.
///
/// @param host a name or an address, without brackets
public record HostPort(String host, int port) {
    private static final int HIGHEST_PORT = 65535;

    /// Reads `HOST[:PORT]`; an IPv6 address with a port stands in brackets.
    ///
    /// @param usual the port if there is none
    /// @throws BeltException.InvalidInput if it is no address
    public static HostPort parse(String text, int usual) {
        int colon = text.lastIndexOf(':');
        boolean bare =
                colon < 0
                        || text.endsWith("]")
                        || text.indexOf(':') != colon && !text.startsWith("[");
        String host = bare ? text : text.substring(0, colon);
        String port = bare ? "" : text.substring(colon + 1);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        boolean valid = host.matches("[\\w.:%-]+") && (bare || port.matches("\\d{1,5}"));
        if (!valid
                || !bare
                        && (Integer.parseInt(port) > HIGHEST_PORT || Integer.parseInt(port) == 0)) {
            throw new BeltException.InvalidInput(
                    DiscoveryProblem.INVALID, "invalid address '" + text + "': expected HOST:PORT");
        }
        return new HostPort(host, bare ? usual : Integer.parseInt(port));
    }

    /// `HOST:PORT`.
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
