package belt.overlay.desired;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.ServiceKey;
import belt.overlay.desired.KernelEntry.Kind;
import belt.overlay.host.Host;
import belt.overlay.table.NetworkTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Lets a proxy's own node choose the process that gets a visitor. Another node may know only a replaced proxy, because its beltd is
/// stopped, but that address still leads to the right node.
///
/// The address may belong to another task by then, so the sender tags the packet that opens the connection.
///
/// A node without a proxy drops such packets. The sender's kernel avoids proxies that do not answer, so it needs no beltd to fail over.
record ProxyRules(NetworkTable table, Host host, NetworkDelivery ingress) {
    /// A DSCP value from the pool for local use. It appears only inside the ingress network.
    private static final String TAG = "0x2b";

    /// The set of the proxies that do not answer.
    static final String SILENT = "silent_proxies";

    static String silentType(String address) {
        return "{ type " + address + "; flags dynamic,timeout; timeout 1m; size 4096; }";
    }

    void add(ServiceKey service, Map<KernelEntry, String> entries) {
        String ports =
                table.portsOf(service.service()).stream()
                        .filter(MeshPort::proxy)
                        .map(port -> Integer.toString(port.published()))
                        .sorted()
                        .collect(Collectors.joining(", "));
        if (ports.isEmpty()) {
            return;
        }
        String place = host.place(service.network());
        List<Endpoint> targets = table.targets(service);
        for (String family : DesiredState.families(ingress)) {
            String chain = family + " proxy_" + service.service().value();
            entries.put(new KernelEntry(Host.NODE, Kind.CHAIN, chain), tag(family, ports));
            String tagged = "%s dscp %s tcp dport { %s }".formatted(family, TAG, ports);
            // only connections from other nodes have a mark
            String received = "ct mark != 0 " + tagged;
            String sent = "iifname " + MeshRules.INGRESS_LINK + " " + tagged;
            var lines = new ArrayList<>(List.of("type nat hook prerouting priority -102;"));
            List<String> own = local(targets, family);
            if (own.isEmpty()) {
                for (String stopping : local(table.endpointsOf(service), family)) {
                    lines.add("%s %s daddr %s accept".formatted(received, family, stopping));
                }
                lines.add(received + " drop");
                for (String proxy : DesiredState.addresses(targets, family)) {
                    lines.add(sent + " " + failOver(family, proxy));
                }
                entries.put(
                        new KernelEntry(place, Kind.CHAIN, chain + "_watch"), watch(family, sent));
            } else {
                lines.add(received + " dnat to " + DesiredState.spread(own));
            }
            entries.put(new KernelEntry(place, Kind.CHAIN, chain), String.join("\n", lines));
        }
    }

    private List<String> local(Collection<Endpoint> endpoints, String family) {
        return DesiredState.addresses(
                endpoints.stream().filter(each -> each.host().equals(host.address())).toList(),
                family);
    }

    /// Also removes the tag if a client of another port has set it.
    private static String tag(String family, String ports) {
        return """
        type filter hook postrouting priority 0;
        ct state established accept
        oifname != %1$s accept
        %2$s dscp %3$s %2$s dscp set 0
        meta l4proto tcp ct original proto-dst { %4$s } %2$s dscp set %3$s\
        """
                .formatted(MeshRules.NODE_LINK, family, TAG, ports);
    }

    /// A proxy is silent from the moment that a visitor repeats a handshake, until it answers one.
    private static String watch(String family, String sent) {
        return """
        type filter hook forward priority 10;
        ct state new ct status confirmed %1$s update @%2$s { %3$s daddr }
        tcp flags & (syn | ack) == syn | ack %3$s saddr @%2$s delete @%2$s { %3$s saddr }\
        """
                .formatted(sent, SILENT, family);
    }

    /// Sends the visitors of a silent proxy to this one, unless it is silent too. nftables cannot look up a constant, so the rule computes it.
    private static String failOver(String family, String proxy) {
        return "%1$s daddr @%2$s %1$s daddr & %3$s | %3$s != @%2$s dnat to %3$s"
                .formatted(family, SILENT, proxy);
    }
}
