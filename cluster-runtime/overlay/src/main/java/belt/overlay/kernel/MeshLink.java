package belt.overlay.kernel;

import belt.api.NetworkMessage.NetworkDelivery;
import belt.linux.Sysctl;
import belt.overlay.desired.DesiredState;
import belt.overlay.desired.Marks;
import belt.overlay.desired.MeshRouting;
import belt.overlay.desired.MeshRules;
import belt.overlay.host.Host;
import belt.overlay.host.NetworkMtu;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The pair of links between the node and its ingress network, and the settings that let the node forward there.
record MeshLink(Host host, NetworkDelivery ingress) {
    /// The rule that {@link #consent} replaces.
    private static final List<String> WHOLE_MARK_RULE =
            List.of("FORWARD -m connmark --mark 0x62656c00/0xffffff00 -j ACCEPT".split(" "));

    void open() throws InterruptedException {
        String place = host.place(ingress.network().id());
        int mtu = NetworkMtu.of(ingress, host);
        String link = MeshRules.NODE_LINK;
        String peer = MeshRules.INGRESS_LINK;
        host.command(Host.NODE, "ip", "link", "del", link).run();
        var outside = new ArrayList<String>();
        var inside = new ArrayList<String>();
        outside.add(
                "link add name "
                        + link
                        + (" mtu " + mtu + " type veth peer name " + peer + " mtu " + mtu)
                        + (" netns " + place));
        outside.add("link set dev " + link + " up");
        inside.add("link set dev " + peer + " up");
        for (String family : DesiredState.families(ingress)) {
            boolean ipv6 = family.equals("ip6");
            String prefix = ipv6 ? "/126 nodad dev " : "/30 dev ";
            outside.add("addr add " + MeshRules.nodeAddress(family) + prefix + link);
            inside.add("addr add " + MeshRules.ingressAddress(family) + prefix + peer);
            inside.add("route replace default via " + MeshRules.nodeAddress(family));
        }
        host.batch(Host.NODE, "ip", outside);
        host.batch(place, "ip", inside);
    }

    /// Whether the pair exists as {@link #open} creates it.
    boolean stands() throws InterruptedException {
        String node = show(Host.NODE, "ip", "-o", "link", "show", "dev", MeshRules.NODE_LINK);
        if (!node.contains(",UP,LOWER_UP")) {
            return false;
        }
        String addresses = show(Host.NODE, "ip", "-o", "addr", "show", "dev", MeshRules.NODE_LINK);
        String place = host.place(ingress.network().id());
        for (String family : DesiredState.families(ingress)) {
            String option = family.equals("ip6") ? "-6" : "-4";
            String address = MeshRules.nodeAddress(family);
            if (!addresses.contains(" " + address + "/")
                    || !show(Host.NODE, "ip", option, "route", "show", "dev", MeshRules.NODE_LINK)
                            .contains(" proto kernel ")
                    || !show(place, "ip", option, "route", "show", "default")
                            .contains("via " + address + " ")) {
                return false;
            }
        }
        return true;
    }

    private String show(String place, String... command) throws InterruptedException {
        return host.command(place, command).run().out();
    }

    /// The node's settings that the pair needs.
    private Map<String, String> settings() {
        var settings = new TreeMap<String, String>();
        DesiredState.families(ingress).forEach(each -> settings.put(ForwardPolicy.key(each), "1"));
        // 127.0.0.1 reaches published ports; a rule blocks access to 127.0.0.1 from outside
        settings.put("net.ipv4.conf." + MeshRules.NODE_LINK + ".route_localnet", "1");
        settings.put("net.ipv4.conf." + MeshRules.NODE_LINK + ".rp_filter", "0");
        // where the host filters on all links, the way back is looked up with the packet's mark
        settings.put("net.ipv4.conf." + MeshRules.NODE_LINK + ".src_valid_mark", "1");
        return settings;
    }

    private int set() {
        var sysctl = Sysctl.own();
        int wrong = 0;
        for (Map.Entry<String, String> each : settings().entrySet()) {
            if (!sysctl.find(each.getKey()).equals(Optional.of(each.getValue()))) {
                sysctl.set(each.getKey(), each.getValue());
                wrong++;
            }
        }
        return wrong;
    }

    /// Lets the node forward belt's packets, whatever else it drops. Called repeatedly, since firewalls and settings
    /// may be reloaded.
    ///
    /// @return the number of corrected rules and settings
    int consent() throws InterruptedException {
        int missing = forward().keep();
        if (missing > 0) {
            forward(List.of(WHOLE_MARK_RULE)).remove();
        }
        int wrong = missing;
        for (String family : DesiredState.families(ingress)) {
            wrong += new ForwardPolicy(host).enable(family) + new MeshRouting(host, family).keep();
        }
        return wrong + host.in(Host.NODE, this::set);
    }

    /// The kernel sends a repeated SYN where the first one went, until it forgets the handshake. With 2 seconds, the first repetition
    /// reveals a silent proxy, and a later one goes to another proxy.
    void expireHandshakes() throws InterruptedException {
        String key = "net.netfilter.nf_conntrack_tcp_timeout_syn_sent";
        host.in(
                host.place(ingress.network().id()),
                () -> {
                    Sysctl.own().find(key).ifPresent(_ -> Sysctl.own().set(key, "2"));
                    return key;
                });
    }

    /// What {@link #open} and {@link #consent} would correct.
    ///
    /// @param where named in each difference
    List<KernelDifference> differences(String where) throws InterruptedException {
        if (!stands()) {
            String what = "the links between the node and the network are missing, down or changed";
            return List.of(new KernelDifference(KernelDifference.Kind.LINK, where, what));
        }
        var all = new ArrayList<>(host.in(Host.NODE, () -> wrongSettings(where)));
        all.addAll(forward().differences(where));
        for (String family : DesiredState.families(ingress)) {
            if (!new MeshRouting(host, family).stands()) {
                String what = family + " rules for routing table " + MeshRouting.TABLE;
                all.add(new KernelDifference(KernelDifference.Kind.ENTRY, where, what));
            }
        }
        return all;
    }

    boolean hasSettings() throws InterruptedException {
        return host.in(Host.NODE, () -> wrongSettings("").isEmpty());
    }

    private List<KernelDifference> wrongSettings(String where) {
        var sysctl = Sysctl.own();
        var all = new ArrayList<KernelDifference>();
        settings()
                .forEach((key, wanted) -> {
                    String value = sysctl.find(key).orElse("missing");
                    if (!value.equals(wanted)) {
                        String what = key + " is " + value + ", not " + wanted;
                        all.add(new KernelDifference(KernelDifference.Kind.SETTING, where, what));
                    }
                });
        return all;
    }

    private ForwardRules forward() {
        var rules = new ArrayList<>(ForwardRules.through(MeshRules.NODE_LINK));
        // to tasks that are not on the ingress network
        String mark = Marks.TO_NODE + "/" + Marks.WAY;
        String rule =
                "FORWARD -m conntrack --ctstate DNAT -m connmark --mark " + mark + " -j ACCEPT";
        rules.add(List.of(rule.split(" ")));
        return forward(rules);
    }

    private ForwardRules forward(List<List<String>> rules) {
        boolean ipv6 = DesiredState.families(ingress).contains("ip6");
        return new ForwardRules(
                host, ipv6 ? List.of("iptables", "ip6tables") : List.of("iptables"), rules);
    }

    /// Reverts all changes to the node's own namespace.
    void close() throws InterruptedException {
        host.command(Host.NODE, "ip", "link", "del", MeshRules.NODE_LINK).run();
        var text = new StringBuilder();
        for (String family : DesiredState.families(ingress)) {
            text.append("add table " + family + " belt\ndelete table " + family + " belt\n");
            new MeshRouting(host, family).remove();
        }
        host.filter(Host.NODE, text.toString());
        forward().remove();
    }
}
