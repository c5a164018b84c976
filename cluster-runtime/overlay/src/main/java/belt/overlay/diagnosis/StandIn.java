package belt.overlay.diagnosis;

import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.net.Cidr;
import belt.overlay.host.Host;
import java.math.BigInteger;
import java.util.List;

/// A namespace on one of the engine's bridges that stands in for a container during an examination. Its packets take the
/// way of any container's through the node, whether or not one runs.
///
/// @param bridge `docker0`
record StandIn(Host host, String bridge) {
    static final List<String> BRIDGES = List.of("docker0", "docker_gwbridge");

    /// In a smaller range the engine may well have given the last address to a container.
    private static final int MAX_PREFIX = 24;

    /// @return false if the node has no such bridge, or no address to spare on it
    boolean open(List<HostFacts.Address> addresses) throws InterruptedException {
        remove(); // left by a beltd that was killed
        for (HostFacts.Address each : addresses) {
            Cidr range = Cidr.parse(each.address());
            String gateway = each.address().replaceFirst("/.*", "");
            String own = range.address(range.last().subtract(BigInteger.TWO));
            if (each.device().equals(bridge)
                    && !range.isIpv6()
                    && range.prefix() <= MAX_PREFIX
                    && !own.equals(gateway)) {
                Command.of("ip", "netns", "add", place()).output();
                host.batch(
                        Host.NODE,
                        "ip",
                        List.of(
                                "link add name %s mtu %d type veth peer name eth0 netns %s"
                                        .formatted(port(), each.mtu(), place()),
                                "link set dev %s master %s up".formatted(port(), bridge)));
                host.batch(
                        place(),
                        "ip",
                        List.of(
                                "link set dev eth0 address 02:70:00:00:00:00 up",
                                "addr add " + own + "/" + range.prefix() + " dev eth0",
                                "route add default via " + gateway));
                return true;
            }
        }
        return false;
    }

    private String port() {
        return "beltprobe" + BRIDGES.indexOf(bridge);
    }

    String place() {
        return host.place("probe-" + bridge);
    }

    void remove() throws InterruptedException {
        if (NetNamespace.named(place()).exists()) {
            host.command(Host.NODE, "ip", "link", "del", port()).run();
            Command.of("ip", "netns", "del", place()).run();
        }
    }
}
