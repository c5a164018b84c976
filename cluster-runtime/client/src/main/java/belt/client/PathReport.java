package belt.client;

import belt.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a node heard and reached while all were probing.
///
/// @param tunnel `open`, or why the node cannot send VXLAN frames: `port-taken`, `unsupported`, `failed`
/// @param error the kernel's message if it cannot; else empty
/// @param hearsDatagrams false if another program has the UDP port for probes
/// @param peers the other nodes
/// @param managers those that the node knows
public record PathReport(
        String tunnel,
        String error,
        boolean hearsDatagrams,
        List<Heard> peers,
        List<Manager> managers) {
    /// @param number the peer's in the examination
    /// @param datagram whether a plain datagram arrived from it
    /// @param frame the size of the largest packet that arrived from it through a VXLAN tunnel; 0 for none
    /// @param echo whether it answered a ping through the tunnel
    /// @param stream whether it accepted a TCP connection
    /// @param encrypted whether it answered a ping by WireGuard; null if the two are on no encrypted network
    /// @param sent how many small packets it sent through the tunnel while the node listened; 0 if unknown
    /// @param arrived how many of them
    public record Heard(
            int number,
            boolean datagram,
            int frame,
            boolean echo,
            boolean stream,
            @Nullable Boolean encrypted,
            long sent,
            long arrived) {}

    /// @param address with the cluster port
    /// @param reached whether it accepted a connection
    public record Manager(String nodeId, String address, boolean reached) {}

    public PathReport {
        peers = List.copyOf(peers);
        managers = List.copyOf(managers);
    }

    /// Whether the node reached a manager.
    public boolean reaches(String nodeId) {
        return managers.stream().anyMatch(each -> each.nodeId().equals(nodeId) && each.reached());
    }

    static PathReport of(JsonObject report) {
        return new PathReport(
                report.text("Tunnel"),
                report.text("Error"),
                report.flag("HearsDatagrams"),
                report.objects("Peers").stream()
                        .map(each ->
                                new Heard(
                                        Math.toIntExact(each.number("Number")),
                                        each.flag("Datagram"),
                                        Math.toIntExact(each.number("Frame")),
                                        each.flag("Echo"),
                                        each.flag("Stream"),
                                        each.has("Encrypted") ? each.flag("Encrypted") : null,
                                        each.number("Sent"),
                                        each.number("Arrived")))
                        .toList(),
                report.objects("Managers").stream()
                        .map(each ->
                                new Manager(
                                        each.text("NodeID"),
                                        each.text("Addr"),
                                        each.flag("Reached")))
                        .toList());
    }
}
