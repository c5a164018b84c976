package belt.overlay.kernel;

import belt.api.Message.NetworkDelivery;
import belt.core.BeltException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Pairs of links between containers and networks. One end is a port of the network's bridge, the caller moves the
/// other into the container.
final class ContainerLinks {
    /// Link names have at most 15 characters, endpoint ids many more.
    private static final int ID_LETTERS = 12;

    private static final String OUTER = "bc";

    /// Prefix of the ports' names.
    static final String PORT = "bp";

    private final Host host;

    /// Links found in the node's namespace at the last check.
    private Set<String> waiting = Set.of();

    ContainerLinks(Host host) {
        this.host = host;
    }

    private static String name(String end, String endpoint) {
        return end + shortId(endpoint);
    }

    /// The part of an id that fits into a link's name.
    static String shortId(String id) {
        return id.substring(0, Math.min(ID_LETTERS, id.length()));
    }

    /// Creates a pair.
    ///
    /// @param endpoint an id whose first characters are unique on this node
    NetworkLink attach(NetworkDelivery delivery, String endpoint, List<String> addresses)
            throws InterruptedException {
        String place = host.place(delivery.network().id());
        String outer = name(OUTER, endpoint);
        String port = name(PORT, endpoint);
        String mac = MacAddress.ofEndpoint(addresses);
        int mtu = NetworkMtu.of(delivery, host);
        String pair =
                "link add name "
                        + outer
                        + (" address " + mac + " mtu " + mtu)
                        + (" type veth peer name " + port + " mtu " + mtu)
                        + (" netns " + place);
        try {
            host.batch(Host.NODE, "ip", List.of(pair));
        } catch (BeltException e) { // left by an attempt whose reply was lost
            detach(place, endpoint);
            host.batch(Host.NODE, "ip", List.of(pair));
        }
        host.batch(place, "ip", join(port));
        return new NetworkLink(outer, mac);
    }

    /// `ip` commands that connect a port to its bridge.
    static List<String> join(String port) {
        return List.of(
                "link set dev " + port + " master br0 up",
                // a container may connect to itself through a virtual address
                "link set dev " + port + " type bridge_slave hairpin on");
    }

    /// Removes a pair, wherever its other end is.
    void detach(String place, String endpoint) throws InterruptedException {
        if (host.namespace(place).exists()) {
            host.command(place, "ip", "link", "del", "dev", name(PORT, endpoint)).run();
        }
    }

    /// Removes pairs that were never moved into a container, and those that the engine moved out of one while beltd was
    /// down: all that were in the node's namespace at the last check too.
    ///
    /// @return the number of removed pairs
    int sweep() throws InterruptedException {
        var found = new HashSet<String>();
        host.output(Host.NODE, "ip", "-o", "link", "show", "type", "veth")
                .lines()
                .map(line -> line.split("[:@]")[1].strip())
                .filter(name -> name.matches(OUTER + "[a-z0-9]{" + ID_LETTERS + "}"))
                .forEach(found::add);
        List<String> left = found.stream().filter(waiting::contains).toList();
        for (String name : left) {
            host.command(Host.NODE, "ip", "link", "del", "dev", name).run();
        }
        waiting = found;
        return left.size();
    }
}
