package belt.overlay.diagnosis;

import belt.linux.Command;
import belt.overlay.diagnosis.ProbeOrder.Peer;
import belt.overlay.diagnosis.ProbeReport.Tunnel;
import belt.overlay.host.Host;
import belt.overlay.host.NetworkMtu;
import java.util.ArrayList;
import java.util.List;

/// A VXLAN network that exists only during an examination, made like the cluster's networks: a device in a namespace of
/// its own, whose frames travel in the node's. So the probes take the way of containers' packets, but depend on no
/// network of the cluster.
///
/// @param host this node
/// @param order the addresses, the port and the size
/// @param state whether it can be used
/// @param error the kernel's message if it cannot; else empty
record ProbeTunnel(Host host, Use use, ProbeOrder order, Tunnel state, String error) {
    /// Each use has its own network, so that both can run at once. They take the last identifiers; the cluster's networks get the first.
    record Use(int vni, String device, String namespace) {
        static final Use DATAGRAMS = new Use(0xff_ffff, "beltprobe", "probe");
        static final Use REQUESTS = new Use(0xff_fffe, "beltprobetcp", "probe-requests");
    }

    static ProbeTunnel open(Host host, Use use, ProbeOrder order) throws InterruptedException {
        remove(host, use); // left by a beltd that was killed
        String place = host.place(use.namespace());
        Command.of("ip", "netns", "add", place).output();
        String error = link(host, use, order);
        if (error.isEmpty()) {
            host.batch(place, "ip", addresses(host, use, order));
            host.batch(place, "bridge", forwarding(use, order));
        }
        return new ProbeTunnel(host, use, order, stateOf(error), error);
    }

    /// @return the kernel's message if it refuses; else empty
    private static String link(Host host, Use use, ProbeOrder order) throws InterruptedException {
        String place = host.place(use.namespace());
        String add =
                "ip link add name %s type vxlan id %d dstport %d nolearning local %s"
                        .formatted(use.device(), use.vni(), order.port(), host.address());
        String move = "ip link set dev " + use.device() + " netns " + place;
        String error = run(host, Host.NODE, add);
        if (error.isEmpty()) {
            error = run(host, Host.NODE, move);
        }
        // only now the kernel binds the port
        return error.isEmpty()
                ? run(
                        host,
                        place,
                        "ip link set dev %s address %s mtu %d up"
                                .formatted(use.device(), mac(order.self()), innerMtu(host, order)))
                : error;
    }

    private static String run(Host host, String place, String command) throws InterruptedException {
        Command.Result result = host.command(place, command.split(" ")).run();
        return result.succeeded()
                ? ""
                : result.err()
                        .lines()
                        .findFirst()
                        .orElse("status " + result.exit())
                        .replaceFirst("^(RTNETLINK answers|Error): ", "");
    }

    /// The messages of `ip` and of the kernel.
    static Tunnel stateOf(String error) {
        return switch (error) {
            case "" -> Tunnel.OPEN;
            case "Address already in use" -> Tunnel.PORT_TAKEN;
            case "Unknown device type.", "Operation not supported" -> Tunnel.UNSUPPORTED;
            default -> Tunnel.FAILED;
        };
    }

    private static List<String> addresses(Host host, Use use, ProbeOrder order) {
        var lines = new ArrayList<String>();
        lines.add("addr add " + address(order.self()) + "/32 dev " + use.device());
        // locked: else the kernel would cut packets to a size that it has learnt to pass
        lines.add(
                "route add 198.18.0.0/15 dev "
                        + use.device()
                        + " mtu lock "
                        + innerMtu(host, order));
        for (Peer peer : order.peers()) {
            lines.add(
                    "neigh replace %s lladdr %s dev %s nud permanent"
                            .formatted(address(peer.number()), mac(peer.number()), use.device()));
        }
        return lines;
    }

    private static List<String> forwarding(Use use, ProbeOrder order) {
        return order.peers().stream()
                .map(peer ->
                        "fdb replace %s dev %s dst %s self permanent"
                                .formatted(mac(peer.number()), use.device(), peer.address()))
                .toList();
    }

    private static int innerMtu(Host host, ProbeOrder order) {
        return order.mtu() - NetworkMtu.headers(host.address());
    }

    /// A node's address in the tunnel, from the range for measurements (RFC 2544).
    static String address(int number) {
        return "198.18." + (number >> 8) + "." + (number & 255);
    }

    private static String mac(int number) {
        return "02:70:00:00:%02x:%02x".formatted(number >> 8, number & 255);
    }

    /// The tunnel's namespace.
    String place() {
        return host.place(use.namespace());
    }

    private static void remove(Host host, Use use) throws InterruptedException {
        String place = host.place(use.namespace());
        if (host.command(Host.NODE, "ip", "netns", "list")
                .run()
                .out()
                .lines()
                .anyMatch(line -> line.split(" ")[0].equals(place))) {
            Command.of("ip", "-n", place, "link", "del", use.device()).run();
            Command.of("ip", "netns", "del", place).run();
        }
        host.command(Host.NODE, "ip", "link", "del", use.device()).run();
    }

    void remove() throws InterruptedException {
        remove(host, use);
    }
}
