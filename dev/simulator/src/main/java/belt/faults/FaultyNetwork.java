package belt.faults;

import belt.simulator.Programs;
import belt.simulator.SimulationFailed;
import java.io.IOException;

/// A bridge, and a network namespace for each manager whose packets can be dropped by their sender. Expects a network
/// and a mount namespace of its own, with which all of it disappears.
final class FaultyNetwork {
    private static final String PACKET_FILTER =
            "table ip faults { set dropped { type ipv4_addr; };"
                    + " chain in { type filter hook input priority -300; ip saddr @dropped drop; }; }";

    /// How many faults drop the packets of one manager (first index) at another one.
    private final int[][] faults;

    private FaultyNetwork(int managers) {
        this.faults = new int[managers][managers];
    }

    static FaultyNetwork create(int managers)
            throws IOException, InterruptedException, SimulationFailed {
        Programs.run("ip", "link", "set", "lo", "up");
        Programs.run("mount", "-t", "tmpfs", "tmpfs", "/run/netns");
        Programs.run("ip", "link", "add", "br0", "type", "bridge");
        Programs.run("ip", "link", "set", "br0", "up");
        for (int i = 0; i < managers; i++) {
            String name = name(i);
            Programs.run("ip", "netns", "add", name);
            Programs.run(
                    "ip", "link", "add", name, "type", "veth", "peer", "name", "eth0", "netns",
                    name);
            Programs.run("ip", "link", "set", name, "master", "br0", "up");
            Programs.run("ip", "-n", name, "link", "set", "lo", "up");
            Programs.run("ip", "-n", name, "address", "add", address(i) + "/24", "dev", "eth0");
            Programs.run("ip", "-n", name, "link", "set", "eth0", "up");
            nft(i, PACKET_FILTER);
        }
        return new FaultyNetwork(managers);
    }

    static String name(int manager) {
        return "m" + (manager + 1);
    }

    static String address(int manager) {
        return "10.77.0." + (manager + 1);
    }

    private static void nft(int manager, String command)
            throws IOException, InterruptedException, SimulationFailed {
        Programs.run("ip", "netns", "exec", name(manager), "nft", command);
    }

    /// Drops packets of one manager at another one, or ends one such fault.
    void drop(int from, int to, boolean drop)
            throws IOException, InterruptedException, SimulationFailed {
        int before = faults[from][to];
        faults[from][to] += drop ? 1 : -1;
        if (before == 0 || faults[from][to] == 0) {
            String verb = drop ? "add" : "delete";
            nft(to, verb + " element ip faults dropped { " + address(from) + " }");
        }
    }
}
