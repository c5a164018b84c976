package belt.overlay.desired;

import belt.linux.AddressSet;
import belt.linux.PingSocket;
import belt.model.Network;
import belt.model.Network.Subnet;
import java.util.Map;

/// The rules in each network's namespace by which the node finds out that a peer is silent.
public final class PingRules {
    /// The set of the addresses to which a handshake has just been repeated.
    static final String UNANSWERED = "unanswered";

    static final String UNANSWERED_TYPE =
            "{ type ipv4_addr; flags dynamic,timeout; timeout 1s; size 256; }";

    private PingRules() {}

    /// Opens {@link #UNANSWERED} in the calling thread's namespace.
    public static AddressSet openUnanswered() {
        return new AddressSet(FilterText.TABLE, UNANSWERED);
    }

    static void add(String place, Network network, Map<KernelEntry, String> entries) {
        entries.put(
                new KernelEntry(place, KernelEntry.Kind.CHAIN, "ip handshakes"),
                """
                type filter hook forward priority 10;
                ct state new ct status confirmed meta l4proto tcp update @%s { ip daddr }\
                """
                        .formatted(UNANSWERED));
        if (!network.spec().ingress()) {
            network.subnets().stream()
                    .map(Subnet::gateway)
                    .filter(gateway -> DesiredState.family(gateway).equals("ip"))
                    .findFirst()
                    .ifPresent(gateway ->
                            entries.put(
                                    new KernelEntry(place, KernelEntry.Kind.CHAIN, "ip pings"),
                                    takeReplies(gateway)));
        }
    }

    /// The node pings with the address of one of its endpoints, which is not to get the reply.
    private static String takeReplies(String gateway) {
        return """
        type filter hook prerouting priority -300;
        icmp type echo-reply @th,64,32 %#x ip daddr . ip daddr @self ip daddr set %s\
        """
                .formatted(PingSocket.PAYLOAD, gateway);
    }
}
