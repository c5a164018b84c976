package belt.agent.container;

import belt.core.BeltException;
import belt.engine.ContainerState;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.linux.Sysctl;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Complements {@link NameFiles} with two redirections inside the container. Queries to the engine's resolver, whose address is often
/// written into nginx configurations, go to the cluster's name server. Published TCP ports lead to the address of the container's host
/// name, because some servers listen only there.
///
/// @param ingress the container's IPv4 address on the ingress network; empty if it is not on it
/// @param own its addresses on the other networks, IPv4 first
record IngressBypass(String ingress, List<String> own, String nameServer) {
    private static final Logger LOG = LoggerFactory.getLogger(IngressBypass.class);

    /// Empty unless the container is on other networks than `ingress`, which all have the cluster's name server.
    ///
    /// @param always whether to bypass the engine's resolver without `ingress` too. It answers with the task's address for the host name of
    ///     any container on the node
    static Optional<IngressBypass> find(List<ContainerPlan.Place> places, boolean always) {
        List<ContainerPlan.Place> others =
                places.stream().filter(place -> !place.engine().ingress()).toList();
        Optional<String> ingress =
                findIpv4(addresses(places.stream().filter(place -> place.engine().ingress())));
        List<String> own = addresses(others.stream());
        // Some engines with the fix for CVE-2024-29018 forward no query of a container without a
        // default route.
        boolean isolated = others.stream().allMatch(place -> place.engine().internal());
        if ((ingress.isEmpty() && !always && !isolated)
                || findIpv4(own).isEmpty()
                || others.stream().anyMatch(place -> place.engine().gateways().isEmpty())) {
            return Optional.empty();
        }
        return findIpv4(others.getFirst().engine().gateways())
                .map(gateway -> new IngressBypass(ingress.orElse(""), own, gateway));
    }

    private static List<String> addresses(Stream<ContainerPlan.Place> places) {
        return places.flatMap(place -> place.addresses().stream())
                .sorted(Comparator.comparing(address -> address.contains(":")))
                .toList();
    }

    private static Optional<String> findIpv4(List<String> addresses) {
        return addresses.stream().filter(address -> !address.contains(":")).findFirst();
    }

    /// Idempotent. Most programs need neither redirection, so a failure does not stop the task.
    void install(ContainerState container) throws InterruptedException {
        NetNamespace namespace = NetNamespace.of(container.pid());
        try {
            // First, or a query between the two steps would be lost.
            routeLoopback(namespace, "1");
            try {
                Command.of("nft", "-f", "-").in(namespace).withStdin(rules()).output();
            } catch (BeltException e) {
                routeLoopback(namespace, "0");
                throw e;
            }
        } catch (BeltException e) {
            if (namespace.exists()) {
                LOG.warn(
                        "redirecting the ingress address of container {} failed: {}",
                        container.id(),
                        e.getMessage());
            }
        }
    }

    private static void routeLoopback(NetNamespace namespace, String value)
            throws InterruptedException {
        namespace.call(() -> {
            Sysctl.own().set("net.ipv4.conf.all.route_localnet", value);
            return value;
        });
    }

    private String rules() {
        return """
        table ip belt
        delete table ip belt
        table ip belt {
          chain guard {
            type filter hook prerouting priority -300;
            iif != "lo" ip daddr 127.0.0.0/8 drop
            iif != "lo" ip saddr 127.0.0.0/8 drop
          }
          chain published {
            type nat hook prerouting priority -90;
            %1$s
          }
          chain queries {
            type nat hook output priority -110;
            ip daddr 127.0.0.11 meta l4proto { tcp, udp } th dport 53 dnat to %2$s
          }
          chain sources {
            type nat hook postrouting priority 90;
            ip saddr 127.0.0.0/8 ip daddr %2$s masquerade
          }
        }
        """
                .formatted(
                        ingress.isEmpty()
                                ? ""
                                : "ip daddr "
                                        + ingress
                                        + " meta l4proto tcp dnat to "
                                        + own.getFirst(),
                        nameServer);
    }
}
