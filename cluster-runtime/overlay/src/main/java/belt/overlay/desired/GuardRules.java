package belt.overlay.desired;

import belt.api.NetworkMessage.NetworkDelivery;
import belt.net.Cidr;
import belt.overlay.table.NetworkTable;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// What the node's own namespace keeps away from the cluster's networks and from containers, as the text of an nftables table.
///
/// @param ports the UDP ports of VXLAN; none on a node without networks
/// @param segments the VXLAN identifiers of the node's networks; frames of others are not belt's to judge
/// @param members the addresses of the other nodes on these networks
/// @param member whether the node is in a cluster; its containers are then kept from the metadata service even without a network
public record GuardRules(
        Set<Integer> ports,
        Set<Integer> segments,
        Set<String> members,
        MetadataRules metadata,
        boolean member) {
    public static final String TABLE = "belt_guard";

    public static GuardRules of(NetworkTable table, String own) {
        var ports = new HashSet<Integer>();
        var segments = new HashSet<Integer>();
        var members = new HashSet<String>();
        for (NetworkDelivery each : table.networks()) {
            ports.add(each.port());
            segments.add(each.network().vni());
            table.endpoints(each.network().id()).forEach(endpoint -> members.add(endpoint.host()));
        }
        table.gateways().forEach(gateway -> members.add(gateway.host()));
        members.remove(own); // any process of the node can send from there
        boolean allowed =
                table.gateways().stream()
                        .anyMatch(each -> each.host().equals(own) && each.allowsMetadata());
        return new GuardRules(
                ports,
                segments,
                members,
                new MetadataRules(MetadataRules.CLOUDS, allowed),
                table.gateways().stream().anyMatch(each -> each.host().equals(own)));
    }

    /// Whether the node needs no table.
    public boolean isEmpty() {
        return ports.isEmpty() && !member;
    }

    /// One transaction that replaces the table.
    ///
    /// @param uplinks links whose names begin like those of containers' links, but are not
    public String text(Collection<String> uplinks) {
        String fresh = "add table inet " + TABLE + "\ndelete table inet " + TABLE + "\n";
        if (ports.isEmpty()) {
            return member
                    ? fresh + "table inet " + TABLE + " {\n" + metadata.chain() + "}\n"
                    : fresh;
        }
        return fresh
                + """
                table inet belt_guard {
                  set members4 { type ipv4_addr; MEMBERS4 }
                  set members6 { type ipv6_addr; MEMBERS6 }
                  set uplinks { type ifname; UPLINKS }
                  chain input {
                    type filter hook input priority -5
                    udp dport { PORTS } goto frames
                  }
                  chain frames {
                    jump from_containers
                    ip saddr @members4 accept
                    ip6 saddr @members6 accept
                    @th,96,24 { SEGMENTS } drop
                  }
                  chain from_containers {
                    iifname @uplinks return
                    iifname "belt0" drop
                    iifname "bt*" drop
                    iifname "docker*" drop
                    iifname "br-*" drop
                  }
                  chain forward {
                    type filter hook forward priority -5
                    udp dport { PORTS } MARK jump from_containers
                    ct state established,related accept
                    ct status dnat accept
                    oifname @uplinks accept
                    oifname "belt0" drop
                    oifname "bt*" drop
                    iifname "belt0" goto to_containers
                    iifname "bt*" iifname != @uplinks goto to_containers
                  }
                  chain to_containers {
                    oifname "docker*" drop
                    oifname "br-*" drop
                  }
                  chain masqueraded {
                    type filter hook postrouting priority 110
                    udp dport { PORTS } meta mark & BIT != 0 ct status snat fib saddr type local drop
                  }
                METADATA
                }
                """
                        .replace("METADATA", metadata.chain())
                        .replace("PORTS", list(ports))
                        .replace("SEGMENTS", list(segments))
                        .replace("MARK", Marks.MARK_PACKET)
                        .replace("BIT", Marks.PACKET)
                        .replace("MEMBERS4", elements(members("ip")))
                        .replace("MEMBERS6", elements(members("ip6")))
                        .replace(
                                "UPLINKS",
                                elements(uplinks.stream().map(name -> '"' + name + '"').toList()));
    }

    /// An outdated node may have a host name in place of an address.
    private List<String> members(String family) {
        return members.stream()
                .filter(each -> Cidr.find(each).isPresent())
                .filter(each -> DesiredState.family(each).equals(family))
                .toList();
    }

    private static String elements(List<String> values) {
        return values.isEmpty() ? "" : "elements = { " + list(values) + " };";
    }

    private static String list(Collection<?> values) {
        return values.stream().map(Object::toString).sorted().collect(Collectors.joining(", "));
    }
}
