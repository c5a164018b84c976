package belt.cluster.cloud;

import belt.net.Cidr;
import belt.provider.testkit.CloudGuest;
import belt.provider.testkit.CloudGuest.Opening;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Passes the droplets whose names start with `sim` to one simulator process, `belt.farm.CloudFarm`. They must be in one VPC, and have no
/// firewall. A thread of its own follows the cloud.
final class SimulatedDroplets {
    /// Their public addresses, from the range for benchmarks (RFC 2544).
    static final Cidr ADDRESSES = Cidr.parse("198.19.0.0/16");

    private static final String GATEWAY = "198.51.100.9";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final Internet internet;
    private final Namespace namespace = Namespace.create("farm");
    private final Supplier<List<CloudGuest>> cloud;
    private final Process farm;
    private final Thread thread;

    /// The restarts of each running droplet, by ID.
    private Map<String, Integer> running = Map.of();

    private boolean inVpc;
    private volatile List<CloudGuest> others = List.of();

    SimulatedDroplets(
            Path clone, Path dataHome, Internet internet, Supplier<List<CloudGuest>> cloud)
            throws IOException, InterruptedException {
        this.internet = internet;
        this.cloud = cloud;
        internet.plug(namespace, "wan", Internet.PUBLIC, GATEWAY, Internet.MTU);
        namespace.ip("addr add " + GATEWAY + "/24 dev wan");
        new Namespace("home").ip("route add " + ADDRESSES + " via " + GATEWAY);
        String data =
                System.getenv()
                        .getOrDefault(
                                "XDG_DATA_HOME", System.getProperty("user.home") + "/.local/share");
        farm =
                new ProcessBuilder(
                                "env",
                                "BELT_NO_BUILD=1",
                                "nsenter",
                                "--net=" + namespace.kernel().file(),
                                clone + "/dev/simulator/run",
                                "belt.farm.CloudFarm",
                                "/dev/shm/farm",
                                clone + "/cluster-runtime/daemon/target/bundle",
                                dataHome + "/belt/bundle",
                                data + "/belt/bundle")
                        .inheritIO()
                        .redirectInput(ProcessBuilder.Redirect.PIPE)
                        .start();
        thread = Thread.startVirtualThread(this::follow);
    }

    static boolean isSimulated(String name) {
        return name.startsWith("sim");
    }

    /// The droplets that need real hosts.
    List<CloudGuest> others() {
        return others;
    }

    private void follow() {
        try (var events = new PrintStream(farm.getOutputStream(), true, StandardCharsets.UTF_8)) {
            Duration pause;
            do {
                List<CloudGuest> all = cloud.get();
                // Listing thousands of droplets takes CPU time from the cluster.
                pause = POLL_INTERVAL.multipliedBy(1 + all.size() / 1000);
                others =
                        all.stream()
                                .filter(each -> !isSimulated(each.seed().hostName()))
                                .map(SimulatedDroplets::admitVpc)
                                .toList();
                update(
                        all.stream()
                                .filter(each ->
                                        each.powered() && isSimulated(each.seed().hostName()))
                                .toList(),
                        events);
            } while (!farm.waitFor(pause));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void update(List<CloudGuest> guests, PrintStream events) throws InterruptedException {
        Map<String, Integer> wanted =
                guests.stream().collect(Collectors.toMap(CloudGuest::id, CloudGuest::restarts));
        Predicate<String> changed = id -> !Objects.equals(running.get(id), wanted.get(id));
        running.keySet().stream().filter(changed).forEach(id -> events.println("off " + id));
        for (CloudGuest guest : guests) {
            if (changed.test(guest.id())) {
                CloudGuest.Addresses at = guest.addresses();
                joinVpc(at);
                events.println(
                        String.join(
                                " ",
                                "boot",
                                guest.id(),
                                guest.seed().hostName(),
                                at.privateAddress(),
                                at.publicAddress(),
                                encode(String.join("\n", guest.seed().keys())),
                                encode(guest.seed().userData())));
            }
        }
        running = wanted;
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private void joinVpc(CloudGuest.Addresses at) throws InterruptedException {
        if (!inVpc) {
            Cidr range = Cidr.parse(at.vpcRange());
            String own = range.addressAt(1);
            internet.plug(namespace, "vpc", internet.vpc(at.vpc()), own, Internet.MTU);
            namespace.ip("addr add " + own + "/" + range.prefix() + " dev vpc");
            inVpc = true;
        }
    }

    /// Replaces the thousands of addresses that a firewall's tag stands for with the VPC's range.
    private static CloudGuest admitVpc(CloudGuest guest) {
        var inbound = new ArrayList<Opening>();
        for (Opening each : guest.inbound()) {
            List<String> peers =
                    each.peers().stream()
                            .map(peer ->
                                    peer.startsWith("10.") ? guest.addresses().vpcRange() : peer)
                            .distinct()
                            .toList();
            inbound.add(new Opening(each.protocol(), each.fromPort(), each.toPort(), peers));
        }
        return new CloudGuest(
                guest.id(),
                guest.powered(),
                guest.restarts(),
                guest.memoryBytes(),
                guest.seed(),
                guest.addresses(),
                inbound,
                guest.outbound());
    }

    void close() throws InterruptedException {
        farm.destroyForcibly();
        thread.join();
        namespace.remove();
    }
}
