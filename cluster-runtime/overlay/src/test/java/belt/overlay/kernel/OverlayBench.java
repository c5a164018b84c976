package belt.overlay.kernel;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.linux.Command;
import belt.model.Network;
import belt.model.ServiceId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Measures the overhead of the cluster's networks, on two nodes in namespaces of this machine: `dev/bench/overlay`.
/// Each number is compared with that of a manually configured overlay on the same nodes, or of the tasks' own
/// addresses, measured alternately. Fails if a bound is exceeded.
public final class OverlayBench {
    private static final String BY_HAND = "10.77.0.2";
    private static final String OURS = "10.50.0.21";

    /// All tasks behind the virtual address, requested in turn like the virtual address does.
    private static final String TASKS = "10.50.0.11 10.50.0.12 10.50.0.21 10.50.0.22";

    private static final int ECHO = 7;
    private static final int SINK = 9;
    private static final int ANSWER = 80;
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int PINGS = 200;
    private static final int WARM_UP_ROUNDS = 5;
    private static final int MAX_SERIES = 4;
    private static final int CHANGES = 30;

    private final int rounds;
    private boolean missed;

    private OverlayBench(int rounds) {
        this.rounds = rounds;
    }

    /// @param arguments number of rounds; default 161
    public static void main(String[] arguments) throws Exception {
        var bench = new OverlayBench(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 161);
        var cluster = new TwoNodes();
        try {
            bench.withinASite(cluster);
        } finally {
            cluster.end(); // Docker's engine leaves its rules behind
        }
        Path keys = Files.createTempDirectory("belt-bench");
        var sites = new TwoSites(keys);
        try {
            bench.betweenSites(sites);
        } finally {
            sites.remove();
            Command.of("rm", "-r", keys.toString()).output();
        }
        System.exit(bench.missed ? 1 : 0);
    }

    @FunctionalInterface
    private interface Measure {
        double of(String from, String to) throws Exception;
    }

    private void withinASite(TwoNodes cluster) throws Exception {
        String first = cluster.byHand(1, "10.77.0.1");
        String second = cluster.byHand(2, BY_HAND);
        for (String server : List.of(second, cluster.at("s21"))) {
            cluster.lab.sink(server, SINK);
        }
        cluster.lab.echo(second, ECHO);
        compare("TCP, MB/s", this::megabytes, cluster.at("s11"), OURS, first, BY_HAND, 0.9);
        compare(
                "TCP, round trips/s",
                this::roundTrips,
                cluster.at("s11"),
                OURS,
                first,
                BY_HAND,
                0.9);
        // Uses another task: connection tracking keeps a closed connection for two minutes, and a
        // port used through the virtual address would have to be changed for a direct connection.
        compare(
                "new connections/s",
                this::connections,
                cluster.at("s11"),
                TwoNodes.VIP,
                cluster.at("s12"),
                TASKS,
                0.9);
        besideDocker(cluster);
        double few = change(cluster, 10);
        double many = change(cluster, 1000);
        System.out.printf(
                "one endpoint more: %.1f ms with 10 services, %.1f ms with 1,000 of 3 endpoints%n",
                few, many);
        missed |= many > 100;
    }

    /// Beside containers that are routed through a hand-made WireGuard tunnel between the same nodes, without VXLAN, and
    /// beside that tunnel alone.
    private void betweenSites(TwoSites sites) throws Exception {
        Network shop = Tables.network(Tables.SHOP, 4097, false, "10.50.0.0/24");
        sites.tell(
                List.of(shop),
                List.of(
                        TwoSites.endpoint(shop, sites.office, "10.50.0.11"),
                        TwoSites.endpoint(shop, sites.cloud, OURS)),
                1500);
        String client = sites.container("c1", shop, sites.office, "10.50.0.11");
        sites.lab.sink(sites.container("c2", shop, sites.cloud, OURS), SINK);
        sites.tunnelByHand(BY_HAND, "10.77.0.1");
        String first = sites.containerByHand(sites.office);
        String second = sites.containerByHand(sites.cloud);
        for (String server : List.of(second, sites.cloud.namespace())) {
            sites.lab.sink(server, SINK);
            sites.lab.echo(server, ECHO);
        }
        String routed = TwoSites.addressByHand(sites.cloud);
        String node = sites.office.namespace();
        compare("between sites, MB/s", this::megabytes, client, OURS, first, routed, 0.9);
        compare("between sites, round trips/s", this::roundTrips, client, OURS, first, routed, 0.9);
        compare("beside the bare tunnel, MB/s", this::megabytes, client, OURS, node, BY_HAND, 0);
        compare(
                "beside the bare tunnel, round trips/s",
                this::roundTrips,
                client,
                OURS,
                node,
                BY_HAND,
                0);
    }

    private void besideDocker(TwoNodes cluster) throws Exception {
        if (!DockerOverlay.isPossible()) {
            System.out.println("Docker's own overlay: there is no dockerd here");
            return;
        }
        var docker = new DockerOverlay(cluster.nodes);
        try {
            cluster.lab.sink(docker.at(2), SINK);
            cluster.lab.echo(docker.at(2), ECHO);
            String from = docker.at(1);
            String to = docker.address(2);
            compare(
                    "TCP beside Docker, MB/s",
                    this::megabytes,
                    cluster.at("s11"),
                    OURS,
                    from,
                    to,
                    0.95);
            compare(
                    "TCP beside Docker, round trips/s",
                    this::roundTrips,
                    cluster.at("s11"),
                    OURS,
                    from,
                    to,
                    0.95);
        } finally {
            docker.end();
        }
    }

    /// Measures both variants in many short rounds, in changing order. A virtual machine's speed changes from second to
    /// second, so only the two figures of one round are compared; the result is the median of these ratios. While it
    /// is too close to the bound to tell, on either side, more rounds are added.
    ///
    /// @param bound 0 for a figure that is only shown
    private void compare(
            String what,
            Measure measure,
            String ourClient,
            String ourServer,
            String client,
            String server,
            double bound)
            throws Exception {
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            measure.of(ourClient, ourServer);
            measure.of(client, server);
        }
        var ours = new ArrayList<Double>();
        var others = new ArrayList<Double>();
        var ratios = new ArrayList<Double>();
        do {
            for (int i = 0; i < rounds; i++) {
                if (i % 2 == 0) {
                    ours.add(measure.of(ourClient, ourServer));
                    others.add(measure.of(client, server));
                } else {
                    others.add(measure.of(client, server));
                    ours.add(measure.of(ourClient, ourServer));
                }
                ratios.add(ours.getLast() / others.getLast());
            }
        } while (!decides(ratios, bound) && ratios.size() < MAX_SERIES * rounds);
        double ratio = median(ratios);
        missed |= ratio < bound;
        System.out.printf(
                "%s: %.0f beside %.0f, ratio %.3f in %d rounds%s%n",
                what,
                median(ours),
                median(others),
                ratio,
                ratios.size(),
                bound > 0 ? " (bound %.2f)".formatted(bound) : "");
    }

    /// The sign test: whether so many ratios lie on one side of the bound that chance would give this once in twenty runs.
    private static boolean decides(List<Double> ratios, double bound) {
        long below = ratios.stream().filter(ratio -> ratio < bound).count();
        return Math.abs(below - ratios.size() / 2.0) >= Math.sqrt(ratios.size());
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    /// Until the last byte has arrived, so that nothing of one round is under way in the next.
    private double megabytes(String from, String to) throws Exception {
        try (Socket socket = Lab.connect(from, to, SINK)) {
            OutputStream out = socket.getOutputStream();
            var block = new byte[1 << 18];
            long sent = 0;
            long start = System.nanoTime();
            while (System.nanoTime() - start < ROUND_NANOS) {
                out.write(block);
                sent += block.length;
            }
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
            return sent * 1e3 / (System.nanoTime() - start);
        }
    }

    private double roundTrips(String from, String to) throws Exception {
        try (Socket socket = Lab.connect(from, to, ECHO)) {
            socket.setTcpNoDelay(true);
            OutputStream out = socket.getOutputStream();
            InputStream in = socket.getInputStream();
            var times = new double[PINGS];
            for (int i = 0; i < PINGS; i++) {
                long start = System.nanoTime();
                out.write(1);
                in.read();
                times[i] = System.nanoTime() - start;
            }
            Arrays.sort(times);
            return 1e9 / times[PINGS / 10]; // other processes on this machine delay the rest
        }
    }

    private double connections(String from, String to) throws Exception {
        return Lab.in(
                from,
                () -> {
                    String[] servers = to.split(" ");
                    int count = 0;
                    long start = System.nanoTime();
                    while (System.nanoTime() - start < ROUND_NANOS) {
                        connectOnce(servers[count % servers.length]);
                        count++;
                    }
                    return count * 1e9 / (System.nanoTime() - start);
                });
    }

    private static void connectOnce(String to) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(to, ANSWER), 3000);
            socket.getInputStream().readAllBytes();
        }
    }

    /// The median time until an added or removed endpoint is in force on a node.
    private double change(TwoNodes cluster, int services) throws Exception {
        KernelNetworks node = cluster.networks.getFirst();
        var endpoints = new ArrayList<Endpoint>();
        var names = new ArrayList<NetworkService>();
        for (int i = 0; i < services; i++) {
            var service = new ServiceKey(Tables.SHOP, new ServiceId("s%024d".formatted(i)));
            names.add(new NetworkService(service, List.of("s" + i), List.of(address(5, i))));
            for (int k = 0; k < 3; k++) {
                endpoints.add(endpoint(service, i, k));
            }
        }
        node.apply(update(endpoints, List.of(), names)).get(60, TimeUnit.SECONDS);
        Endpoint more = endpoint(names.getLast().key(), services - 1, 3);
        var times = new ArrayList<Double>();
        for (int i = 0; i < CHANGES; i++) {
            long start = System.nanoTime();
            NetworkUpdate update =
                    i % 2 == 0
                            ? update(List.of(more), List.of(), List.of())
                            : update(List.of(), List.of(more.key()), List.of());
            node.apply(update).get(60, TimeUnit.SECONDS);
            times.add((System.nanoTime() - start) / 1e6);
        }
        return median(times);
    }

    private static String address(int block, int number) {
        return "10.%d.%d.%d".formatted(100 + block, number / 250, 1 + number % 250);
    }

    private static Endpoint endpoint(ServiceKey service, int number, int k) {
        return new Endpoint(
                new EndpointKey(Tables.SHOP, "e" + number + "x" + k),
                2,
                "10.9.0.2",
                List.of(address(k, number)),
                service.service(),
                List.of(),
                true);
    }

    private static NetworkUpdate update(
            List<Endpoint> endpoints, List<EndpointKey> removed, List<NetworkService> services) {
        return new NetworkUpdate(
                false, 3, List.of(), List.of(), endpoints, removed, services, List.of(), List.of(),
                List.of(), List.of(), List.of());
    }
}
