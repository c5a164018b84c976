package belt.client;

import belt.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// What came of a node's packets along the ways of users and tasks (`GET /belt/v1/diagnosis/ways`).
///
/// @param unmasqueraded the engine's bridges whose range no rule masquerades
/// @param claims the MAC addresses that answered for the addresses of neighbours
/// @param macs the node's own
/// @param portsSkipped whether published ports were not tested because the ingress network is on-demand
public record WayReport(
        List<Attempt> attempts,
        List<String> unmasqueraded,
        Map<String, List<String>> claims,
        List<String> macs,
        boolean portsSkipped) {
    public WayReport {
        attempts = List.copyOf(attempts);
        unmasqueraded = List.copyOf(unmasqueraded);
        claims = Map.copyOf(claims);
        macs = List.copyOf(macs);
    }

    /// Packets that were sent along one way.
    ///
    /// @param purpose `published`, `virtual`, `outside` or `names`
    /// @param from empty for the node itself; else the engine's bridge, or the network of a task
    /// @param to `10.0.1.2:7946/tcp`; the name that a task asked for; the node's own name servers
    /// @param service the id of a published port's service, the name of a virtual address's; else empty
    /// @param sent 0 where no answer is due, as for datagrams to a published port
    /// @param answered refusals included
    /// @param refused how many answers said that nothing listens, or that the name is unknown
    public record Attempt(
            String purpose,
            String from,
            String to,
            String service,
            long sent,
            long answered,
            long refused) {}

    static WayReport of(JsonObject report) {
        JsonObject claims = report.object("Claims");
        return new WayReport(
                report.objects("Attempts").stream()
                        .map(each ->
                                new Attempt(
                                        each.text("Purpose"),
                                        each.text("From"),
                                        each.text("To"),
                                        each.text("Service"),
                                        each.number("Sent"),
                                        each.number("Answered"),
                                        each.number("Refused")))
                        .toList(),
                report.texts("Unmasqueraded"),
                claims.members().keySet().stream()
                        .collect(Collectors.toMap(address -> address, claims::texts)),
                report.texts("MACs"),
                report.flag("PortsSkipped"));
    }
}
