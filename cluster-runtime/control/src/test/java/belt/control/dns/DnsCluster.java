package belt.control.dns;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.https.RoutedCluster;
import belt.control.ops.ResourceOps;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.model.Location;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.ResourceChange;
import belt.model.ServiceId;
import belt.model.dns.DnsSettings;
import belt.model.dns.DnsStatus;
import belt.model.dns.DnsWithdrawal;
import belt.model.state.AcmeOrder;
import belt.model.state.HostCertificate;
import belt.store.Action;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A cluster whose workers 1 to 4 have public addresses, of which two are published.
final class DnsCluster {
    final RoutedCluster world = new RoutedCluster();
    final SteppedCluster cluster = world.cluster;
    final ResourceOps resources = new ResourceOps(cluster.store, cluster.log);
    final Map<NodeId, Boolean> managers = new HashMap<>();
    final Set<NodeId> suspected = new HashSet<>();
    private final List<NodeId> nodes = new ArrayList<>();
    private final TestZone zone;
    private DnsKeeper keeper;
    private int services;
    List<String> zones = List.of(TestZone.NAME);

    /// @param network the first three bytes of the addresses
    DnsCluster(TestZone zone, String network) {
        this.zone = zone;
        for (int i = 1; i <= 4; i++) {
            Node node = Specs.withNetworks(Specs.node("worker" + i));
            nodes.add(
                    cluster.join(
                                    node.withDescription(
                                            node.description()
                                                    .withLink(
                                                            new Location("", network + "." + i),
                                                            1500)
                                                    .withPublicIpv6("2001:db8::" + i)))
                            .id());
        }
        keeper =
                new DnsKeeper(
                        cluster.store,
                        cluster.log,
                        () -> managers,
                        () -> suspected,
                        cluster.clock,
                        Instant.EPOCH);
        configure(TestZone.SECRET, 60);
    }

    NodeId node(int number) {
        return nodes.get(number - 1);
    }

    void configure(String secret, int ttlSeconds, String... takeOver) {
        var settings =
                new DnsSettings(
                        zone.provider(),
                        zones,
                        Duration.ofSeconds(ttlSeconds),
                        2,
                        List.of(takeOver),
                        Duration.ZERO,
                        "");
        long version =
                resources
                        .find(DnsSettings.KIND, DnsSettings.NAME)
                        .map(each -> each.meta().version())
                        .orElse(0L);
        resources.apply(
                ResourceChange.put(DnsSettings.KIND, DnsSettings.NAME, version, settings)
                        .withSecret(Bytes.of(secret.getBytes(StandardCharsets.UTF_8))));
    }

    /// Without HTTPS, so that no record waits for a certificate.
    ServiceId route(String... hosts) {
        return route(false, hosts);
    }

    ServiceId route(boolean https, String... hosts) {
        ServiceId id =
                world.services.create(
                        RoutedCluster.routed(
                                "web" + services++,
                                "front",
                                IntStream.range(0, hosts.length)
                                        .mapToObj(i ->
                                                Stream.of(
                                                        "route." + i + ".host=" + hosts[i],
                                                        "route." + i + ".https=" + https))
                                        .flatMap(labels -> labels)
                                        .toArray(String[]::new)));
        world.keepProxy();
        pass(Duration.ZERO);
        pass(AddressSelector.WARM_UP);
        return id;
    }

    void order(String host, String proof) {
        world.put(
                AcmeOrder.KIND,
                proof,
                new AcmeOrder(host, "", "", "", null, List.of()).withDnsProof(proof));
    }

    void endOrder(String proof) {
        resources.apply(
                ResourceChange.remove(
                        AcmeOrder.KIND,
                        proof,
                        resources.find(AcmeOrder.KIND, proof).orElseThrow().meta().version()));
    }

    /// Stores a certificate, which the proxy does not have yet.
    void certify(String host) {
        Instant expiry = cluster.clock.instant().plus(Duration.ofDays(9));
        resources.apply(
                ResourceChange.put(
                                HostCertificate.KIND,
                                "belt-cert-" + host,
                                0,
                                new HostCertificate(
                                        host,
                                        new HostCertificate.Issued("https://ca.test"),
                                        expiry,
                                        expiry))
                        .withSecret(Bytes.of(new byte[] {1})));
    }

    void changeLeader() {
        keeper =
                new DnsKeeper(
                        cluster.store,
                        cluster.log,
                        () -> managers,
                        () -> suspected,
                        cluster.clock,
                        Instant.EPOCH);
    }

    void pass() {
        pass(Duration.ofSeconds(1));
    }

    void pass(Duration after) {
        cluster.clock.advance(after);
        keeper.pass();
    }

    String problem(String host) {
        return resources
                .find(DnsStatus.KIND, DnsStatus.NAME)
                .orElseThrow()
                .value()
                .findHost(host)
                .orElseThrow()
                .problem();
    }

    void remove(int number) {
        cluster.propose(new Action.RemoveNode(node(number)));
    }

    void restartManager() {
        cluster.clock.advance(Duration.ofSeconds(1));
        keeper =
                new DnsKeeper(
                        cluster.store,
                        cluster.log,
                        () -> managers,
                        () -> suspected,
                        cluster.clock,
                        cluster.clock.instant());
    }

    DnsWithdrawal.Answer withdraw(int... numbers) {
        return ask(false, numbers);
    }

    DnsWithdrawal.Answer release(int... numbers) {
        return ask(true, numbers);
    }

    private DnsWithdrawal.Answer ask(boolean release, int... numbers) {
        String name = RandomId.next();
        world.put(
                DnsWithdrawal.KIND,
                name,
                new DnsWithdrawal(
                        IntStream.of(numbers).mapToObj(this::node).toList(), null, release));
        for (int second = 0; second < 5; second++) {
            pass();
            DnsWithdrawal.Answer answer =
                    resources.find(DnsWithdrawal.KIND, name).orElseThrow().value().answer();
            if (answer != null) {
                return answer;
            }
        }
        throw new AssertionError("the withdrawal was not answered");
    }
}
