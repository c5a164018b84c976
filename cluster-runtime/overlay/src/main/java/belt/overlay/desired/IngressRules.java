package belt.overlay.desired;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.ServiceKey;
import belt.overlay.desired.KernelEntry.Kind;
import belt.overlay.host.Host;
import belt.overlay.table.NetworkTable;
import java.util.Locale;
import java.util.Map;

/// The rules in the namespace of the ingress network. It carries connections from nodes to the target ports of tasks,
/// their replies, and the tasks' way out; nothing between tasks.
record IngressRules(NetworkTable table, Host host, NetworkDelivery ingress) {
    /// The first two bytes of a frame's source and destination are those of {@link MacAddress#ofNode}.
    private static final String FROM_NODE = "@ll,48,16 0x0262";

    private static final String TO_NODE = "@ll,0,16 0x0262";
    private static final String LINK = MeshRules.INGRESS_LINK;

    void base(Map<KernelEntry, String> entries) {
        var families = DesiredState.families(ingress);
        families.forEach(family -> packets(family, entries));
        entries.put(
                chain("bridge guard"),
                "type filter hook prerouting priority -200;\n%s iifname != vx0 drop"
                        .formatted(FROM_NODE));
        // the mark must not take part in routing the VXLAN packet in the node's namespace
        entries.put(
                chain("bridge pre"),
                """
                type filter hook prerouting priority 50;
                meta mark != 0 ether daddr set meta mark map @back meta mark set 0\
                """);
        // frames of other types would not pass the chains for packets
        entries.put(
                chain("bridge apart"),
                """
                type filter hook forward priority -200;
                %2$s ether type { %1$s } accept
                %3$s ether type { %1$s } accept
                drop\
                """
                        .formatted(String.join(", ", families), FROM_NODE, TO_NODE));
    }

    private void packets(String family, Map<KernelEntry, String> entries) {
        // replies to connections that came through another node get that node's mark, by which the
        // bridge sends them back
        entries.put(
                chain(family + " marks"),
                """
                type filter hook prerouting priority -150;
                ct state new ct mark set ether saddr map @entry
                ct direction reply ct mark != 0 meta mark set ct mark\
                """);
        // another node could route anything here, so the task's own node checks the port; only
        // connections from other nodes have a mark
        entries.put(
                chain(family + " apart"),
                """
                type filter hook forward priority 0;
                ct state established,related accept
                iifname %1$s accept
                oifname %1$s accept
                ct mark != 0 %2$s daddr . meta l4proto . th dport @targets accept
                ct mark != 0 %3$s type echo-request accept
                drop\
                """
                        .formatted(LINK, family, family.equals("ip") ? "icmp" : "icmpv6"));
        // the node must not take a task for a machine that has the same address on its networks
        entries.put(
                chain(family + " out"),
                "type nat hook postrouting priority 99;\noifname " + LINK + " masquerade");
        if (MeshRules.covers(ingress, host.address())
                && DesiredState.family(host.address()).equals(family)) {
            entries.put(
                    chain(family + " namesake"),
                    "type nat hook prerouting priority -101;\niifname %s %s daddr %s dnat to %s"
                            .formatted(
                                    LINK,
                                    family,
                                    MeshRules.namesakeAddress(family),
                                    host.address()));
        }
    }

    /// The ports at which other nodes reach a service's tasks on this node.
    void targets(ServiceKey service, Map<KernelEntry, String> entries) {
        for (Endpoint task : table.endpointsOf(service)) {
            if (task.host().equals(host.address())) {
                for (MeshPort port : table.portsOf(service.service())) {
                    task.addresses().forEach(address -> entries.put(target(address, port), ""));
                }
            }
        }
    }

    private KernelEntry target(String address, MeshPort port) {
        String protocol = port.protocol().name().toLowerCase(Locale.ROOT);
        String key = address + " . " + protocol + " . " + port.target();
        return new KernelEntry(
                place(), Kind.ELEMENT, DesiredState.family(address) + " targets " + key);
    }

    private KernelEntry chain(String key) {
        return new KernelEntry(place(), Kind.CHAIN, key);
    }

    private String place() {
        return host.place(ingress.network().id());
    }
}
