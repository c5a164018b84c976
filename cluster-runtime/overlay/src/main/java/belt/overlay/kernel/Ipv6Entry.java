package belt.overlay.kernel;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.MeshPort;
import belt.core.BeltException;
import belt.net.Cidr;
import belt.overlay.desired.DesiredState;
import belt.overlay.desired.PortGuard;
import belt.overlay.host.Host;
import belt.overlay.table.NetworkTable;
import belt.overlay.table.NetworkTable.PortKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Forwards IPv6 visitors to this node's proxy over its {@link HostLink}, if the ingress network has no IPv6. Where this is not possible,
/// they reach beltd's relay instead. Used only by the thread of {@link KernelNetworks}.
final class Ipv6Entry {
    private static final Logger LOG = LoggerFactory.getLogger(Ipv6Entry.class);
    private static final String DELETE = "add table ip6 belt_entry\ndelete table ip6 belt_entry\n";
    private static final String NODE_ADDRESS = "fe80::1";

    /// A proxy's address ends with its IPv4 address on the ingress network.
    private static final Cidr RANGE = Cidr.parse("fdbe:1700:78::/96");

    private final Host host;
    private final PortGuard ports;
    private final ForwardRules forward;

    /// By port; null after a restart.
    private @Nullable Map<Integer, Endpoint> proxies;

    private String rules = "";

    /// The output of `nft` after the rules were written.
    private String written = "";

    Ipv6Entry(Host host, PortGuard ports) {
        this.host = host;
        this.ports = ports;
        this.forward =
                new ForwardRules(
                        host, List.of("ip6tables"), ForwardRules.through(HostLink.PREFIX + "+"));
    }

    void follow(NetworkTable table) throws InterruptedException {
        var wanted = new TreeMap<Integer, Endpoint>();
        if (table.ingress()
                .filter(each -> !DesiredState.families(each).contains("ip6"))
                .isPresent()) {
            for (MeshPort port : table.ports()) {
                if (port.proxy() && ports.isOurs(PortKey.of(port))) {
                    table.targets(port).endpoints().stream()
                            .filter(each -> each.host().equals(host.address()))
                            .min(Comparator.comparing(each -> each.key().id()))
                            .ifPresent(proxy -> wanted.put(port.published(), proxy));
                }
            }
        }
        if (!wanted.equals(proxies)) {
            proxies = wanted;
            write(wanted);
        }
    }

    /// Reverts changes by others, and notices when the node gets an IPv6 address.
    void repair() throws InterruptedException {
        if (proxies != null && (!proxies.isEmpty() || !written.isEmpty())) {
            write(proxies);
        }
    }

    private void write(Map<Integer, Endpoint> wanted) throws InterruptedException {
        try {
            String redirections = redirections(wanted);
            String present = listing();
            if (!redirections.isEmpty() || (!present.isEmpty() && hasProxyLinks())) {
                // Even without redirections, the connections of a replaced proxy need the chain.
                if (!redirections.equals(rules) || !present.equals(written)) {
                    host.filter(Host.NODE, DELETE + text(redirections));
                }
                written = listing();
            } else {
                if (!present.isEmpty()) {
                    host.filter(Host.NODE, DELETE);
                    forward.remove();
                }
                written = "";
            }
            rules = redirections;
        } catch (BeltException e) {
            LOG.warn("cannot program the IPv6 rules of the proxy: {}", e.getMessage());
        }
    }

    private String redirections(Map<Integer, Endpoint> wanted) throws InterruptedException {
        if (wanted.isEmpty() || show(Host.NODE, "ip -6 -o addr show scope global").isBlank()) {
            return "";
        }
        try {
            var text = new StringBuilder();
            for (Map.Entry<Integer, Endpoint> each : wanted.entrySet()) {
                String place = TaskNamespaces.place(host, each.getValue().key().id());
                // A proxy may listen on IPv4 only.
                if (host.namespace(place).exists()
                        && !show(place, "ss -Hltn6 sport = :" + each.getKey()).isBlank()) {
                    text.append(
                            "tcp dport %d dnat to %s\n"
                                    .formatted(each.getKey(), connect(place, each.getValue())));
                }
            }
            if (!text.isEmpty()) {
                forward.keep();
                new ForwardPolicy(host).enable("ip6");
            }
            return text.toString();
        } catch (BeltException e) {
            LOG.warn(
                    "cannot forward IPv6 visitors to the proxy, relaying them: {}", e.getMessage());
            return "";
        }
    }

    /// @return the proxy's address
    private String connect(String place, Endpoint proxy) throws InterruptedException {
        String link = TaskNamespaces.link(proxy.key().id());
        String address =
                RANGE.address(RANGE.first().add(Cidr.parse(proxy.addresses().getFirst()).first()));
        if (show(Host.NODE, "ip -6 route show " + address + " dev " + link).isBlank()) {
            // Neighbor discovery needs a link-local address, and the automatic one is unusable for
            // its first second.
            host.batch(
                    place,
                    "ip",
                    List.of(
                            "addr replace fe80::2/64 dev out0 nodad",
                            "addr replace " + address + "/128 dev out0 nodad",
                            "route replace ::/0 via " + NODE_ADDRESS + " dev out0"));
            host.batch(
                    Host.NODE,
                    "ip",
                    List.of(
                            "addr replace " + NODE_ADDRESS + "/64 dev " + link + " nodad",
                            "route replace " + address + "/128 dev " + link));
        }
        return address;
    }

    private static String text(String redirections) {
        return """
        table ip6 belt_entry {
          chain pre {
            type nat hook prerouting priority -102
            fib daddr type != local return
            ip6 saddr fe80::/10 return
            %s
          }
        }
        """
                .formatted(redirections);
    }

    private boolean hasProxyLinks() throws InterruptedException {
        return !show(Host.NODE, "ip -6 route show root " + RANGE).isBlank();
    }

    private String listing() throws InterruptedException {
        return show(Host.NODE, "nft -s list table ip6 belt_entry");
    }

    private String show(String place, String command) throws InterruptedException {
        return host.command(place, ("env " + command).split(" ")).run().out();
    }
}
