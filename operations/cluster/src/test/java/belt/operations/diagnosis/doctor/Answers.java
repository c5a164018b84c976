package belt.operations.diagnosis.doctor;

import belt.client.NetworkFacts;
import belt.client.NetworkFacts.Address;
import belt.client.NetworkFacts.Difference;
import belt.client.NetworkFacts.Overlap;
import belt.client.NetworkFacts.Usage;
import belt.client.PathReport;
import belt.client.PathReport.Heard;
import belt.client.PathReport.Manager;
import belt.client.WayReport;
import belt.client.WayReport.Attempt;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// What the nodes of a cluster answer. All is well until a test changes something.
final class Answers {
    /// One node's; `node1` is the manager.
    static final class Of {
        final int number;
        String id;
        String dataPath;
        boolean portsSkipped;
        String site = "";
        final List<String> tunnels = new ArrayList<>();
        String holder = "";
        String tunnel = "open";
        String error = "";
        boolean hearsDatagrams = true;
        boolean reachesManager = true;
        long freeBytes = 1L << 30;

        Usage connections = new Usage(100, 262_144, 0);
        Usage neighbours = new Usage(10, 1024, 0);
        Duration ahead = Duration.ofMillis(20);
        Duration uncertainty = Duration.ZERO;
        final List<Address> addresses = new ArrayList<>();
        final List<Attempt> attempts = new ArrayList<>();
        final List<String> unmasqueraded = new ArrayList<>();
        final Map<String, List<String>> claims = new HashMap<>();
        final Map<Integer, Knock> operator = new HashMap<>();
        String drops = "";
        final List<Overlap> overlaps = new ArrayList<>();
        final List<Difference> differences = new ArrayList<>();

        Of(int number) {
            this.number = number;
            this.id = "id" + number;
            this.dataPath = "10.77.1." + number;
            addresses.add(new Address("eth0", dataPath + "/16", 1500));
        }

        private ExaminedNode examined(List<Heard> heard) {
            var facts =
                    new NetworkFacts(
                            id,
                            dataPath,
                            Instant.EPOCH,
                            4789,
                            1500,
                            holder,
                            connections,
                            neighbours,
                            addresses,
                            overlaps,
                            differences,
                            List.of(new NetworkFacts.Disk("/var/lib/belt", freeBytes)),
                            "",
                            site,
                            tunnels,
                            "");
            var managers = List.of(new Manager("id1", "10.77.1.1:2377", reachesManager));
            var report = new PathReport(tunnel, error, hearsDatagrams, heard, managers);
            return new ExaminedNode(
                    number,
                    "node" + number,
                    facts,
                    ahead,
                    uncertainty,
                    report,
                    new Ways(
                            new WayReport(
                                    attempts,
                                    unmasqueraded,
                                    claims,
                                    List.of("mac" + number),
                                    portsSkipped),
                            operator,
                            DropOutput.parse("node" + number, drops).rules(4789)));
        }
    }

    /// A ping passes where datagrams of any size do not.
    private final Set<Way> pings = new HashSet<>();

    private record Way(int from, int to) {}

    private int withoutWireGuard;
    private final Map<Way, Integer> lost = new HashMap<>();
    final Map<String, String> silent = new HashMap<>();
    ManagerCauses managers = new ManagerCauses(List.of(), 1, 1);

    private final List<Of> nodes;
    private final Set<Way> noDatagrams = new HashSet<>();
    private final Set<Way> noStreams = new HashSet<>();
    private final Map<Way, Integer> frames = new HashMap<>();

    Answers(int count) {
        nodes = IntStream.rangeClosed(1, count).mapToObj(Of::new).toList();
    }

    Of node(int number) {
        return nodes.get(number - 1);
    }

    private List<Integer> others(int node) {
        return nodes.stream().map(each -> each.number).filter(each -> each != node).toList();
    }

    /// Frames from one node to another arrive up to this size only.
    Answers frames(int from, int to, int size) {
        frames.put(new Way(from, to), size);
        return this;
    }

    /// So many of 240 small frames from one node to another are lost.
    Answers lose(int from, int to, int frames) {
        lost.put(new Way(from, to), frames);
        return this;
    }

    /// No frame arrives at a node.
    Answers noFramesTo(int node) {
        others(node).forEach(each -> frames(each, node, 0));
        return this;
    }

    /// No frame of a node arrives anywhere.
    Answers noFramesFrom(int node) {
        others(node).forEach(each -> frames(node, each, 0));
        return this;
    }

    /// Only pings of a node arrive through the tunnel.
    Answers onlyPingsFrom(int node) {
        others(node).forEach(each -> pings.add(new Way(node, each)));
        return noFramesFrom(node);
    }

    /// No plain datagram and no connection arrives at a node.
    Answers noProbesTo(int node) {
        for (int each : others(node)) {
            noDatagrams.add(new Way(each, node));
            noStreams.add(new Way(each, node));
        }
        return this;
    }

    /// Connections of a node fail, because no answer arrives.
    Answers noConnectionsFrom(int node) {
        others(node).forEach(each -> noStreams.add(new Way(node, each)));
        return this;
    }

    /// A node is alone in its site, and nothing passes its tunnel.
    Answers cutOffSiteOf(int node) {
        node(node).site = "office";
        others(node).forEach(each -> noDatagrams.add(new Way(node, each)));
        return noFramesTo(node).noFramesFrom(node).noProbesTo(node).noConnectionsFrom(node);
    }

    /// A node neither sends nor receives encrypted packets.
    Answers noWireGuardOf(int node) {
        withoutWireGuard = node;
        return this;
    }

    Diagnosis diagnosis() {
        return diagnosis(List.of());
    }

    Diagnosis diagnosis(List<Finding> known) {
        List<ExaminedNode> examined =
                nodes.stream()
                        .map(node ->
                                node.examined(
                                        others(node.number).stream()
                                                .map(each -> heard(each, node.number))
                                                .toList()))
                        .toList();
        return Diagnosis.of(examined, known, silent, List.of(), managers, true);
    }

    private boolean passes(int from, int to) {
        return frames.getOrDefault(new Way(from, to), 1500) > 0;
    }

    private Heard heard(int from, int to) {
        boolean heard = node(from).hearsDatagrams && node(to).hearsDatagrams;
        return new Heard(
                from,
                heard && !noDatagrams.contains(new Way(from, to)),
                frames.getOrDefault(new Way(from, to), 1500),
                pings.contains(new Way(to, from)) || passes(from, to) && passes(to, from),
                !noStreams.contains(new Way(to, from)),
                from != withoutWireGuard && to != withoutWireGuard,
                240,
                240 - lost.getOrDefault(new Way(from, to), 0));
    }
}
