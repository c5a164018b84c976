package belt.overlay.diagnosis;

import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a node heard and reached during an examination.
///
/// @param tunnel whether it could send VXLAN frames
/// @param error the kernel's message if it could not; else empty
/// @param hearsDatagrams false if another program has the UDP port for probes
/// @param peers one for each of the order
/// @param managers those of the order that accepted a connection
public record ProbeReport(
        Tunnel tunnel,
        String error,
        boolean hearsDatagrams,
        List<Heard> peers,
        List<InetSocketAddress> managers) {
    /// The state of the tunnel.
    public enum Tunnel {
        OPEN,
        /// Another program has the UDP port.
        PORT_TAKEN,
        /// The kernel has no VXLAN.
        UNSUPPORTED,
        /// Any other error.
        FAILED
    }

    /// What came from a peer, and whether it accepted a connection.
    ///
    /// @param number the peer's
    /// @param datagram whether a plain datagram arrived
    /// @param frame the size of the largest packet that arrived through the tunnel, its headers included; 0 for none
    /// @param echo whether the peer answered a ping through the tunnel; its checksum is never left to a network card
    /// @param stream whether the peer accepted a TCP connection
    /// @param encrypted whether the peer answered a ping by WireGuard; null if the two are on no encrypted network
    /// @param sent how many small packets it sent through the tunnel while this node listened; 0 if unknown
    /// @param arrived how many of them
    public record Heard(
            int number,
            boolean datagram,
            int frame,
            boolean echo,
            boolean stream,
            @Nullable Boolean encrypted,
            int sent,
            int arrived) {}

    public ProbeReport {
        peers = List.copyOf(peers);
        managers = List.copyOf(managers);
    }
}
