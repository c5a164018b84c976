package belt.overlay.names;

import belt.overlay.desired.DesiredState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The nftables rules that pass queries to a standby server while no socket is bound to a gateway's port 53.
///
/// UDP ports are rewritten packet by packet, unseen by connection tracking. With NAT, a client that keeps its socket, as nginx does, would
/// stay with the server that received its first query.
///
/// @param clients the addresses of tasks, by the port of their standby server
record StandbyRules(List<String> gateways, Map<Integer, List<String>> clients) {
    /// The ports of standby servers, which the kernel never picks as source ports.
    static final int FIRST_PORT = 100;

    static final int LAST_PORT = 1023;

    static final String REMOVAL =
            """
            add table ip belt_names
            delete table ip belt_names
            add table ip6 belt_names
            delete table ip6 belt_names
            """;

    /// One transaction that replaces the tables.
    String text() {
        return REMOVAL + families().map(this::table).collect(Collectors.joining());
    }

    /// Passes new queries on although beltd still listens. This expires, since an older beltd may start next.
    String handover(Duration time) {
        return families()
                .map(family ->
                        "add element "
                                + family
                                + " belt_names draining { 53 timeout "
                                + Math.max(1, time.toSeconds())
                                + "s }\n")
                .collect(Collectors.joining());
    }

    private Stream<String> families() {
        return gateways.stream().map(DesiredState::family).distinct();
    }

    private String table(String family) {
        var datagrams = new StringBuilder();
        var streams = new StringBuilder();
        clients.forEach((port, addresses) -> {
            String sources = select(addresses, family);
            if (!sources.isEmpty()) {
                String match = family + " saddr { " + sources + " } ";
                datagrams.append(match + "udp dport set " + port + " accept\n");
                streams.append(
                        match + "meta l4proto tcp dnat to " + family + " daddr : " + port + "\n");
            }
        });
        return """
        table %1$s belt_names {
            set draining { type inet_service; flags timeout; }
            chain datagrams {
                type filter hook input priority 0;
                iifname "out0" ct state new,invalid drop
                %1$s daddr != { %2$s } accept
                udp dport %3$s drop
                tcp dport %3$s ct status & dnat == 0 drop
                meta l4proto != udp accept
                udp dport != 53 accept
                udp dport != @draining socket mark 0 accept
                %4$s
            }
            chain replies {
                type filter hook output priority -300;
                %1$s saddr { %2$s } udp sport %3$s udp sport set 53
            }
            chain streams {
                type nat hook prerouting priority -110;
                %1$s daddr != { %2$s } accept
                meta l4proto != tcp accept
                tcp dport != 53 accept
                tcp dport != @draining socket mark 0 accept
                %5$s
            }
            chain uplink {
                type filter hook forward priority -10;
                iifname "out0" drop
                oifname "out0" drop
            }
        }
        """
                .formatted(
                        family,
                        select(gateways, family),
                        FIRST_PORT + "-" + LAST_PORT,
                        datagrams,
                        streams);
    }

    private static String select(List<String> addresses, String family) {
        return addresses.stream()
                .filter(address -> DesiredState.family(address).equals(family))
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
