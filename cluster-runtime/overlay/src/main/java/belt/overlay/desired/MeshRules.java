package belt.overlay.desired;

import belt.api.NetworkMessage.Backend;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.model.Network.Subnet;
import belt.net.Cidr;
import belt.overlay.desired.KernelEntry.Kind;
import belt.overlay.host.Host;
import belt.overlay.table.NetworkTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Forwarding of published ports in the node's own namespace, which a pair of links connects to that of the ingress
/// network. The node has no route to the network's range for anything but the connections that these rules redirect.
public record MeshRules(NetworkTable table, Host host, NetworkDelivery ingress) {
    /// The node's end of the pair.
    public static final String NODE_LINK = "belt0";

    /// The ingress network's end of the pair.
    public static final String INGRESS_LINK = "host0";

    public static String nodeAddress(String family) {
        return family.equals("ip") ? "169.254.77.1" : "fdbe:1700:77::1";
    }

    public static String ingressAddress(String family) {
        return family.equals("ip") ? "169.254.77.2" : "fdbe:1700:77::2";
    }

    /// Stands in for a visitor whom beltd relays: the dummy address of RFC 7600, or one to be discarded (RFC 6666). Lists of trusted
    /// ranges often have link-local addresses, but not these.
    private static String relayedAddress(String family) {
        return family.equals("ip") ? "192.0.0.8" : "100::8";
    }

    /// Stands in for a task that has the node's own address.
    static String namesakeAddress(String family) {
        return family.equals("ip") ? "169.254.77.5" : "fdbe:1700:77::5";
    }

    /// Whether an address lies in the ingress network's range.
    public static boolean covers(NetworkDelivery ingress, String address) {
        return Cidr.find(address).stream()
                .anyMatch(one ->
                        ingress.network().subnets().stream()
                                .anyMatch(subnet -> Cidr.parse(subnet.range()).contains(one)));
    }

    void base(Map<KernelEntry, String> entries) {
        for (String family : DesiredState.families(ingress)) {
            node(family, entries);
            marks(family, entries);
        }
        for (Subnet subnet : ingress.network().subnets()) {
            entries.put(new KernelEntry(Host.NODE, Kind.ROUTE, subnet.range()), "");
        }
        if (covers(ingress, host.address())) {
            String namesake = namesakeAddress(DesiredState.family(host.address()));
            entries.put(new KernelEntry(Host.NODE, Kind.ROUTE, namesake), "");
        }
    }

    /// Marks packets for {@link MeshRouting}, and converts a {@link Marks#WHOLE_MARK}.
    private void marks(String family, Map<KernelEntry, String> entries) {
        String inRange = family + " saddr { " + ranges(family) + " } ";
        String mark = " " + Marks.MARK_PACKET;
        String convert =
                Marks.WHOLE_MARK + " ct reply " + inRange + "ct mark set " + Marks.TO_INGRESS;
        chain(
                entries,
                family,
                "marks",
                "type filter hook prerouting priority -90;",
                convert,
                "iifname %s ct direction original %s%s"
                        .formatted(NODE_LINK, inRange, Marks.set(Marks.FROM_INGRESS)),
                "ct mark & " + Marks.TO_INGRESS + " != 0" + mark);
        // before the redirection, which routes the packet again
        chain(
                entries,
                family,
                "own_marks",
                "type route hook output priority -140;",
                convert,
                Marks.leads(Marks.TO_INGRESS) + " ct direction original" + mark,
                Marks.leads(Marks.FROM_INGRESS) + " ct direction reply" + mark);
    }

    private String ranges(String family) {
        return ingress.network().subnets().stream()
                .map(Subnet::range)
                .filter(range -> DesiredState.family(range).equals(family))
                .collect(Collectors.joining(", "));
    }

    private void node(String family, Map<KernelEntry, String> entries) {
        String byPort = " meta l4proto . th dport vmap @ports";
        String ports = "fib daddr type local" + byPort;
        chain(entries, family, "pre", "type nat hook prerouting priority -101;", ports);
        String loopback = family.equals("ip") ? "127.0.0.0/8" : "::1";
        // packets from ::1 may not leave by another link: the process holding the port replies
        String notLoopback = family.equals("ip") ? "" : "ip6 daddr != ::1 ";
        chain(
                entries,
                family,
                "out",
                "type nat hook output priority -101;",
                notLoopback + ports,
                family + " daddr " + ingressAddress(family) + byPort); // see MeshEntrance
        chain(
                entries,
                family,
                "guard",
                "type filter hook prerouting priority -300;",
                "iifname " + NODE_LINK + " " + family + " daddr " + loopback + " drop");
        chain(
                entries,
                family,
                "clamp",
                "type filter hook forward priority -150;",
                "oifname " + NODE_LINK + " " + CLAMP,
                "iifname " + NODE_LINK + " " + CLAMP);
        chain(
                entries,
                family,
                "post",
                "type nat hook postrouting priority 99;",
                wayBack(family, loopback).toArray(String[]::new));
    }

    private static final String CLAMP = "tcp flags syn tcp option maxseg size set rt mtu";

    /// Masquerades clients to which replies would not return otherwise.
    private List<String> wayBack(String family, String loopback) {
        boolean own =
                DesiredState.family(host.address()).equals(family)
                        && !covers(ingress, host.address());
        // every node has the same address on the link: random ports keep their connections apart
        String asNode = own ? "snat to " + host.address() : "masquerade fully-random";
        String unroutable =
                String.join(
                        ", ",
                        loopback,
                        nodeAddress(family),
                        ingressAddress(family),
                        ranges(family));
        String in = "oifname " + NODE_LINK + " ";
        return List.of(
                // a visitor whom beltd relays must not pass for a client from a private range
                in
                        + "ct original %s daddr %s snat to %s fully-random"
                                .formatted(family, ingressAddress(family), relayedAddress(family)),
                in + family + " saddr { " + unroutable + " } " + asNode,
                in + "ct mark & %1$s == %1$s ".formatted(Marks.TO_INGRESS_HIDDEN) + asNode,
                // the engine gives out the same addresses on every node, and a task could not tell
                // such clients apart
                in
                        + "iifname { docker0, docker_gwbridge } "
                        + asNode
                        + (own ? " fully-random" : ""),
                in + "accept",
                // tasks that are not on the ingress network have to reply to this node
                "oifname != lo ct status dnat " + Marks.leads(Marks.TO_NODE) + " masquerade",
                family + " saddr " + ingressAddress(family) + " masquerade");
    }

    private static void chain(
            Map<KernelEntry, String> entries,
            String family,
            String name,
            String hook,
            String... rules) {
        entries.put(
                new KernelEntry(Host.NODE, Kind.CHAIN, family + " " + name),
                hook + "\n" + String.join("\n", rules));
    }

    void port(MeshPort port, Map<KernelEntry, String> entries) {
        String protocol = port.protocol().name().toLowerCase(Locale.ROOT);
        for (String family : DesiredState.families(ingress)) {
            List<String> rules = redirections(port, protocol, family);
            if (port.onDemand()) {
                rules = DemandRules.aroundPort(protocol, rules);
            }
            if (!rules.isEmpty()) {
                String chain = "p_" + protocol + "_" + port.published();
                chain(entries, family, chain, "", rules.toArray(String[]::new));
                String element = " ports " + protocol + " . " + port.published();
                entries.put(
                        new KernelEntry(Host.NODE, Kind.ELEMENT, family + element),
                        "goto " + chain);
            }
        }
    }

    private List<String> redirections(MeshPort port, String protocol, String family) {
        NetworkTable.Targets targets = table.targets(port, host.address());
        var tasks = new ArrayList<String>();
        var nodes = new ArrayList<String>();
        var own = new ArrayList<Integer>();
        for (String address : DesiredState.addresses(targets.endpoints(), family)) {
            tasks.add(reachable(address) + " . " + port.target());
        }
        for (Backend each : targets.others()) {
            if (Cidr.find(each.address()).isEmpty()
                    || !DesiredState.family(each.address()).equals(family)) {
                continue;
            }
            if (MeshEntrance.isOnIngress(port, each)) {
                tasks.add(reachable(each.address()) + " . " + each.port());
            } else if (protocol.equals("udp") && each.address().equals(host.address())) {
                own.add(each.port());
            } else {
                nodes.add(each.address() + " . " + each.port());
            }
        }
        String redirect = " meta l4proto " + protocol + " dnat to ";
        var rules = new ArrayList<String>();
        if (family.equals("ip") && !(nodes.isEmpty() && own.isEmpty())) {
            // 127.0.0.1 cannot leave by the node's links: the process that holds the port replies
            rules.add("ip daddr 127.0.0.0/8 return");
        }
        // The address stays: on a node with several, a UDP socket replies from the one that faces
        // the client.
        int left = tasks.size() + nodes.size() + own.size();
        for (int process : own) {
            String share = left == 1 ? "" : "numgen inc mod " + left + " == 0 ";
            rules.add(share + "meta l4proto udp dnat to :" + process);
            left--;
        }
        if (!nodes.isEmpty()) {
            int all = tasks.size() + nodes.size();
            String share =
                    tasks.isEmpty() ? "" : "numgen inc mod " + all + " >= " + tasks.size() + " ";
            rules.add(share + Marks.set(Marks.TO_NODE) + redirect + DesiredState.spread(nodes));
        }
        if (!tasks.isEmpty()) {
            String way = port.hidesClient() ? Marks.TO_INGRESS_HIDDEN : Marks.TO_INGRESS;
            rules.add(
                    Marks.set(way)
                            + " "
                            + Marks.MARK_PACKET
                            + redirect
                            + DesiredState.spread(tasks));
        }
        return rules;
    }

    /// No rule takes the node's own address away from it: a task that has the same one is reached at another
    /// address, which {@link IngressRules} redirect once more.
    private String reachable(String task) {
        return task.equals(host.address()) ? namesakeAddress(DesiredState.family(task)) : task;
    }
}
