package belt.client;

import belt.core.json.JsonObject;
import java.time.Instant;
import java.util.List;

/// What a node knows about the cluster's networks in its kernel (`GET /belt/v1/diagnosis`).
///
/// @param nodeId empty while it is in no cluster
/// @param dataPath the address to which other nodes send the networks' packets
/// @param time the node's clock
/// @param port the UDP port of these packets
/// @param mtu the size of the largest of them
/// @param portHolder a program that has this port instead of the kernel, as in `socat (pid 4711)`; empty if none
/// @param connections how full the table of tracked connections is
/// @param neighbours the same for the table of neighbours
/// @param addresses the node's own
/// @param overlaps the cluster's subnets that the node also reaches by another way
/// @param differences what others changed in the kernel, and what the kernel refuses
/// @param disks of beltd and of the engine
/// @param engineProblem why the engine counts as dead; empty if it does not
/// @param site the name of its site; empty for the default site
/// @param tunnels the data paths of the nodes that it reaches through its tunnel
/// @param nameStandbyProblem why some names would not resolve while its beltd is stopped; empty if all would
public record NetworkFacts(
        String nodeId,
        String dataPath,
        Instant time,
        int port,
        int mtu,
        String portHolder,
        Usage connections,
        Usage neighbours,
        List<Address> addresses,
        List<Overlap> overlaps,
        List<Difference> differences,
        List<Disk> disks,
        String engineProblem,
        String site,
        List<String> tunnels,
        String nameStandbyProblem) {
    /// The file system of a folder that the node writes to.
    public record Disk(String folder, long freeBytes) {}

    /// @param limit 0 if unknown
    /// @param overflows how often an entry was refused since the system's start, if the kernel counts that
    public record Usage(long entries, long limit, long overflows) {
        static Usage of(JsonObject usage) {
            return new Usage(
                    usage.number("Entries"), usage.number("Limit"), usage.number("Overflows"));
        }
    }

    /// @param address with its prefix length
    public record Address(String device, String address, int mtu) {}

    /// @param route the range that the node reaches by another way
    public record Overlap(String network, String subnet, String route) {}

    /// @param kind `link`, `setting`, `rule`, `forward`, `entry`, `blocked` or `refused`
    /// @param where for example `overlay network shop`
    public record Difference(String kind, String where, String what) {
        static Difference of(JsonObject difference) {
            return new Difference(
                    difference.text("Kind"), difference.text("Where"), difference.text("What"));
        }
    }

    public NetworkFacts {
        addresses = List.copyOf(addresses);
        overlaps = List.copyOf(overlaps);
        differences = List.copyOf(differences);
        disks = List.copyOf(disks);
        tunnels = List.copyOf(tunnels);
    }

    /// Whether the two nodes have a tunnel to each other, or are of one site and use none.
    public boolean hasWayTo(NetworkFacts other) {
        boolean tunnel = tunnels.contains(other.dataPath);
        return tunnel == other.tunnels.contains(dataPath) && (tunnel || site.equals(other.site));
    }

    static NetworkFacts of(JsonObject facts) {
        return new NetworkFacts(
                facts.text("NodeID"),
                facts.text("DataPathAddr"),
                Instant.ofEpochMilli(facts.number("Time")),
                Math.toIntExact(facts.number("Port")),
                Math.toIntExact(facts.number("MTU")),
                facts.text("PortHolder"),
                Usage.of(facts.object("Connections")),
                Usage.of(facts.object("Neighbours")),
                facts.objects("Addresses").stream()
                        .map(each ->
                                new Address(
                                        each.text("Device"),
                                        each.text("Address"),
                                        Math.toIntExact(each.number("MTU"))))
                        .toList(),
                facts.objects("Overlaps").stream()
                        .map(each ->
                                new Overlap(
                                        each.text("Network"),
                                        each.text("Subnet"),
                                        each.text("Route")))
                        .toList(),
                facts.objects("Differences").stream().map(Difference::of).toList(),
                facts.objects("Disks").stream()
                        .map(each -> new Disk(each.text("Folder"), each.number("FreeBytes")))
                        .toList(),
                facts.text("EngineProblem"),
                facts.text("Site"),
                facts.texts("Tunnels"),
                facts.text("NameStandbyProblem"));
    }
}
