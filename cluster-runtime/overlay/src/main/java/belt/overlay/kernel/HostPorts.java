package belt.overlay.kernel;

import belt.overlay.host.Host;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// External access for processes with their own network namespace, and the forwarding of node ports to them: an
/// nftables table derived from the existing links.
final class HostPorts {
    private static final String TABLE = "belt_tasks";

    private final Host host;
    private final ForwardRules forward;

    /// The output of `nft` after the table was written; empty after a restart.
    private String written = "";

    HostPorts(Host host) {
        this.host = host;
        this.forward =
                new ForwardRules(
                        host, List.of("iptables"), ForwardRules.through(HostLink.PREFIX + "+"));
    }

    List<HostLink> links() throws InterruptedException {
        return host.output(Host.NODE, "ip", "-o", "link", "show", "type", "veth")
                .lines()
                .map(HostLink::parse)
                .flatMap(Optional::stream)
                .toList();
    }

    /// Updates the table to match the links.
    void write() throws InterruptedException {
        List<HostLink> links = links();
        host.filter(Host.NODE, text(links));
        written = links.isEmpty() ? "" : listing();
        if (links.isEmpty()) {
            forward.remove();
        } else {
            forward.keep();
            new ForwardPolicy(host).enable("ip");
        }
    }

    /// Reverts changes by others.
    ///
    /// @return the number of repairs
    int repair() throws InterruptedException {
        if (written.isEmpty()) {
            if (!links().isEmpty()) {
                write(); // the first check after a restart
            }
            return 0;
        }
        int wrong = forward.keep() + new ForwardPolicy(host).enable("ip");
        if (!listing().equals(written)) {
            write();
            wrong++;
        }
        return wrong;
    }

    private String listing() throws InterruptedException {
        String[] list = {"nft", "-s", "list", "table", "ip", TABLE};
        return host.command(Host.NODE, list).run().out();
    }

    static String text(List<HostLink> links) {
        String fresh = "add table ip " + TABLE + "\ndelete table ip " + TABLE + "\n";
        if (links.isEmpty()) {
            return fresh;
        }
        String elements =
                links.stream()
                        .flatMap(link -> link.ports().stream().map(port -> element(link, port)))
                        .collect(Collectors.joining(", "));
        return fresh
                + """
                table ip belt_tasks {
                  map ports {
                    type inet_proto . inet_service : ipv4_addr . inet_service
                    ELEMENTS
                  }
                  chain guard {
                    type filter hook prerouting priority -300
                    iifname "bt*" ip daddr 127.0.0.0/8 drop
                  }
                  chain pre {
                    type nat hook prerouting priority -102
                    fib daddr type local dnat ip addr . port to meta l4proto . th dport map @ports
                  }
                  chain out {
                    type nat hook output priority -102
                    fib daddr type local dnat ip addr . port to meta l4proto . th dport map @ports
                  }
                  chain post {
                    type nat hook postrouting priority 98
                    ip saddr RANGE masquerade
                    oifname "bt*" ip saddr 127.0.0.0/8 masquerade
                  }
                }
                """
                        .replace("RANGE", HostLink.RANGE)
                        .replace(
                                "ELEMENTS",
                                elements.isEmpty() ? "" : "elements = { " + elements + " }");
    }

    private static String element(HostLink link, TaskNetworks.HostPort port) {
        return port.protocol().name().toLowerCase(Locale.ROOT)
                + " . "
                + port.published()
                + " : "
                + link.address()
                + " . "
                + port.target();
    }
}
