package belt.overlay.desired;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.ServiceKey;
import belt.overlay.desired.KernelEntry.Kind;
import belt.overlay.host.Host;
import belt.overlay.table.NetworkTable;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Lets a proxy's own node choose the process that gets a visitor. Another node may know only a replaced proxy, because its beltd is
/// stopped, but that address still leads to the right node.
///
/// The address may belong to another task by then, so the sender tags the packet that opens the connection. Older nodes ignore the tag.
record ProxyRules(NetworkTable table, Host host, NetworkDelivery ingress) {
    /// A DSCP value from the pool for local use. It appears only inside the ingress network.
    private static final String TAG = "0x2b";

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
        List<Endpoint> local =
                table.targets(service).stream()
                        .filter(each -> each.host().equals(host.address()))
                        .toList();
        for (String family : DesiredState.families(ingress)) {
            String chain = family + " proxy_" + service.service().value();
            entries.put(new KernelEntry(Host.NODE, Kind.CHAIN, chain), tag(family, ports));
            List<String> proxies = DesiredState.addresses(local, family);
            if (!proxies.isEmpty()) {
                entries.put(
                        new KernelEntry(host.place(service.network()), Kind.CHAIN, chain),
                        redirect(family, ports, proxies));
            }
        }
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

    /// Only connections from other nodes have a mark.
    private static String redirect(String family, String ports, List<String> proxies) {
        return """
        type nat hook prerouting priority -102;
        ct mark != 0 %s dscp %s tcp dport { %s } dnat to %s\
        """
                .formatted(family, TAG, ports, DesiredState.spread(proxies));
    }
}
