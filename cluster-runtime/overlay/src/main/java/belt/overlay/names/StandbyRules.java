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

    /// One transaction that replaces the rules. It keeps the chains and uses no anonymous sets, because a packet that is being
    /// processed during the commit could miss both the old and the new ones.
    String text() {
        return families().map(this::table).collect(Collectors.joining());
    }

    /// Passes new queries on although beltd still listens. This expires, since an older beltd may start next. The set is flushed
    /// first, so that an earlier handover does not leave its shorter timeout in place.
    String handover(Duration time) {
        return families()
                .map(family ->
                        "flush set "
                                + family
                                + " belt_names draining\nadd element "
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
        String ports = FIRST_PORT + "-" + LAST_PORT;
        var datagrams = new StringBuilder();
        var streams = new StringBuilder();
        clients.forEach((port, addresses) -> {
            datagrams.append(
                    rules(family, "saddr", addresses, "udp dport set " + port + " accept"));
            streams.append(
                    rules(
                            family,
                            "saddr",
                            addresses,
                            "meta l4proto tcp dnat to " + family + " daddr : " + port));
        });
        return """
        add table %1$s belt_names
        add set %1$s belt_names draining { type inet_service; flags timeout; }
        flush set %1$s belt_names draining
        flush table %1$s belt_names
        table %1$s belt_names {
            chain datagrams {
                udp dport %2$s drop
                tcp dport %2$s ct status & dnat == 0 drop
                meta l4proto != udp accept
                udp dport != 53 accept
                udp dport != @draining socket mark 0 accept
                %3$s
            }
            chain streams {
                tcp dport != @draining socket mark 0 accept
                %4$s
            }
            chain input {
                type filter hook input priority 0;
                iifname "out0" ct state new,invalid drop
                %5$s
            }
            chain prerouting {
                type nat hook prerouting priority -110;
                %6$s
            }
            chain replies {
                type filter hook output priority -300;
                %7$s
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
                        ports,
                        datagrams,
                        streams,
                        rules(family, "daddr", gateways, "goto datagrams"),
                        rules(family, "daddr", gateways, "tcp dport 53 goto streams"),
                        rules(
                                family,
                                "saddr",
                                gateways,
                                "udp sport " + ports + " udp sport set 53"));
    }

    /// One rule for each address of the family.
    private static String rules(
            String family, String field, List<String> addresses, String action) {
        return addresses.stream()
                .filter(address -> DesiredState.family(address).equals(family))
                .map(address -> family + " " + field + " " + address + " " + action + "\n")
                .collect(Collectors.joining());
    }
}
