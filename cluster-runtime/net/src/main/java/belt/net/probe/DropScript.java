package belt.net.probe;

import java.time.Duration;
import java.util.Locale;

/// A shell script for root that watches which of a machine's rules drop probes. It changes the fate of no packet. beltd
/// runs it on request, and `belt` over SSH where the API is closed.
///
/// It prints sections, each under a line `== NAME`:
///
/// | section | lines |
/// |---|---|
/// | `before`, `after` | the dropping rules of legacy iptables with their counters: these leave no trace |
/// | `trace` | pairs from `nft monitor trace`: a packet, and the rule or policy that dropped it. Missing if nft refuses |
/// | `routes` | routes that discard packets |
/// | `ufw` | none; the section is there if ufw is enabled |
public final class DropScript {
    private DropScript() {}

    /// @param time how long it watches, in whole seconds
    /// @param dataPort the UDP port of VXLAN
    public static String text(Duration time, int dataPort) {
        return String.format(
                Locale.ROOT,
                """
                counters() {
                    echo "== $1"
                    ! grep -qs . /proc/net/ip_tables_names || iptables-legacy-save -c | grep -E '^[*]|DROP|REJECT'
                }
                probes='udp dport %2$d @th,96,24 0xffffff limit rate 100/second burst 100 packets meta nftrace set 1
                    udp dport 51820-51821 limit rate 20/second meta nftrace set 1
                    udp dport 7946 limit rate 50/second burst 50 packets meta nftrace set 1
                    meta l4proto { tcp, udp } th sport %3$d-%4$d limit rate 200/second burst 200 packets meta nftrace set 1
                    meta l4proto { tcp, udp } th dport %3$d-%4$d limit rate 200/second burst 200 packets meta nftrace set 1'
                trap 'nft delete table inet belt_trace' EXIT
                trap exit HUP INT PIPE TERM
                counters before
                if nft "add table inet belt_trace; delete table inet belt_trace; table inet belt_trace {
                    chain in { type filter hook prerouting priority -450; $probes; }
                    chain out { type filter hook output priority -450; $probes; }
                }"; then
                    echo '== trace'
                    timeout %1$d nft -a monitor trace | awk '
                        / packet: / { packet = $0 }
                        /verdict drop|policy drop/ { rule = $0; sub(/^trace id [^ ]* /, "", rule); if (seen[rule]++ < 100) print packet "\\n" $0 }'
                else
                    sleep %1$d
                fi
                counters after
                echo '== routes'
                ip route | grep -E '^(blackhole|unreachable|prohibit) '
                ! grep -qs '^ENABLED=yes' /etc/ufw/ufw.conf || echo '== ufw'
                """,
                time.toSeconds(),
                dataPort,
                Purpose.FIRST_PORT,
                Purpose.LAST_PORT);
    }
}
