package belt.net.probe;

import belt.core.shell.ShellScript;
import java.time.Duration;

/// A shell script for root that watches which of a machine's rules drop probes. It changes the fate of no packet. beltd
/// runs it on request, and `belt` over SSH where the API is closed.
///
/// It prints sections, each under a line `== NAME`:
///
/// | section | lines |
/// |---|---|
/// | `before`, `after` | the dropping rules of legacy iptables with their counters: these leave no trace |
/// | `trace` | pairs from `nft monitor trace`: a packet, and the rule or policy that dropped it. Missing if nft refuses |
/// | `ufw` | none; the section is there if ufw is enabled |
public final class DropScript {
    private DropScript() {}

    /// @param time how long it watches, in whole seconds
    /// @param dataPort the UDP port of VXLAN
    public static String text(Duration time, int dataPort) {
        return ShellScript.load(DropScript.class, "trace-drops.sh")
                .with("seconds", time.toSeconds())
                .with("data_port", dataPort)
                .with("first_port", Purpose.FIRST_PORT)
                .with("last_port", Purpose.LAST_PORT)
                .text();
    }
}
