package belt.cluster;

import belt.core.Deadline;
import belt.core.Secret;
import belt.pki.OperatorCa;
import belt.pki.Pem;
import belt.provider.digitalocean.testkit.FakeDigitalOcean;
import belt.provider.testkit.CloudGuest;
import belt.simulator.NodeTls;
import belt.simulator.PreparedNodes;
import belt.simulator.SimulationFailed;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fake DigitalOcean with its limits, whose droplets are simulated nodes: each redeems the ticket in its user data at a real manager.
/// One thread follows the droplets; the monitor guards the nodes.
final class SimulatedOcean implements AutoCloseable {
    private static final String MANAGER = "127.2.0.1";
    private static final Pattern TICKET = Pattern.compile("SWMTKN-1-[0-9a-z]{50}-[0-9a-z]{25}");

    final FakeDigitalOcean cloud = FakeDigitalOcean.start(InstantSource.system());
    private final PreparedNodes nodes;
    private final int port;
    private final Thread hypervisor;

    /// Droplet's id → its name, and what ends its node.
    private final Map<String, Map.Entry<String, Runnable>> booted = new HashMap<>();

    private final List<String> boots = new ArrayList<>();
    private volatile boolean joining = true;

    /// @param cluster the operator's folder of it, which gets the operator CA
    SimulatedOcean(Path cluster, Path state) throws Exception {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        try (Stream<Path> stages =
                Files.list(Operator.CLONE.resolve("cluster-runtime/daemon/target/stage"))) {
            nodes =
                    new PreparedNodes(
                            state, stages.findFirst().orElseThrow().resolve("bin/beltd"), port);
        }
        var ca = OperatorCa.create(InstantSource.system());
        Files.createDirectories(cluster.resolve("pki"));
        Files.writeString(cluster.resolve("pki/ca.pem"), ca.rootPem());
        Files.writeString(cluster.resolve("pki/ca-key.pem"), ca.keyPem().reveal());
        KeyPair keys = OperatorCa.newKeyPair();
        nodes.startManager(
                "manager1",
                MANAGER,
                new NodeTls(
                        ca.rootPem(),
                        ca.server(keys.getPublic(), "manager1", List.of(MANAGER)).pem(),
                        Pem.of(keys.getPrivate())));
        nodes.api().init(MANAGER, "drain");
        cloud.dropletLimit(10_000);
        hypervisor = Thread.startVirtualThread(this::follow);
    }

    /// For a belt that runs as on that manager.
    Map<String, String> environment() {
        return Map.of(
                "DIGITALOCEAN_API_URL",
                cloud.endpoint().toString(),
                "DIGITALOCEAN_ACCESS_TOKEN",
                FakeDigitalOcean.TOKEN,
                "BELT_OWN_NODE",
                MANAGER,
                "BELT_API_PORT",
                Integer.toString(port),
                "BELT_ADDRESS_URL",
                "none");
    }

    /// Whether droplets that boot from now on join.
    void joining(boolean join) {
        joining = join;
    }

    /// The names of all droplets that have ever booted, in that order.
    synchronized List<String> boots() {
        return List.copyOf(boots);
    }

    /// The node of a droplet ends, and the droplet runs on.
    synchronized void silence(String name) {
        booted.values().stream()
                .filter(each -> each.getKey().equals(name))
                .forEach(each -> each.getValue().run());
    }

    private void follow() {
        try {
            do {
                List<CloudGuest> guests =
                        cloud.guests().stream().filter(CloudGuest::powered).toList();
                end(guests.stream().map(CloudGuest::id).collect(Collectors.toSet()));
                try (var threads = Executors.newFixedThreadPool(32, Thread.ofVirtual().factory())) {
                    guests.stream()
                            .filter(this::isNew)
                            .forEach(guest -> threads.execute(() -> boot(guest)));
                }
            } while (Deadline.in(Duration.ofDays(1)).pause(Duration.ofMillis(500)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void end(Set<String> powered) {
        for (String id : List.copyOf(booted.keySet())) {
            if (!powered.contains(id)) {
                Objects.requireNonNull(booted.remove(id)).getValue().run();
            }
        }
    }

    private synchronized boolean isNew(CloudGuest guest) {
        return booted.putIfAbsent(guest.id(), Map.entry(guest.seed().hostName(), () -> {})) == null
                && boots.add(guest.seed().hostName())
                && joining;
    }

    private void boot(CloudGuest guest) {
        String name = guest.seed().hostName();
        try {
            Runnable end =
                    nodes.join(
                            name,
                            Secret.of(
                                    TICKET.matcher(guest.seed().userData())
                                            .results()
                                            .findFirst()
                                            .orElseThrow()
                                            .group()));
            synchronized (this) {
                booted.put(guest.id(), Map.entry(name, end));
            }
        } catch (SimulationFailed e) {
            System.err.println(e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        hypervisor.interrupt();
        end(Set.of());
        nodes.endManagers();
        cloud.close();
    }
}
