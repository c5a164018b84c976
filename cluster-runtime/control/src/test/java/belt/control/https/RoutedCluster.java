package belt.control.https;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.allocator.PortAllocator;
import belt.control.ops.FileOps;
import belt.control.ops.NetworkOps;
import belt.control.ops.ResourceOps;
import belt.control.ops.RouteChecks;
import belt.control.ops.ServiceOps;
import belt.core.Bytes;
import belt.core.Secret;
import belt.model.Cluster;
import belt.model.ClusterId;
import belt.model.ClusterSpec;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.ManagerPeer;
import belt.model.Meta;
import belt.model.NetworkSpec;
import belt.model.Node;
import belt.model.ResourceChange;
import belt.model.ResourceType;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.state.Maintenance;
import belt.store.Action;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A cluster of one manager with the networks `front` and `back`, whose proxy is kept step by step.
public final class RoutedCluster {
    public final SteppedCluster cluster = new SteppedCluster();
    public final ServiceOps services =
            new ServiceOps(cluster.store, cluster.log, PortAllocator::choose, cluster.clock);
    final FileOps files = new FileOps(cluster.store, cluster.log);
    final NetworkOps networks = new NetworkOps(cluster.store, cluster.log);
    final HttpsState own = new HttpsState(cluster.store, cluster.log);

    public RoutedCluster() {
        cluster.propose(
                new Action.PutCluster(
                        new Cluster(
                                new ClusterId("c".repeat(25)),
                                Meta.NEW,
                                ClusterSpec.DEFAULT,
                                Secret.of(""),
                                Secret.of(""),
                                "",
                                Secret.of(""),
                                List.of("10.0.0.0/8"),
                                24,
                                4789,
                                List.of()),
                        0));
        Node manager = Specs.withNetworks(Specs.node("manager1"));
        joinManager(
                manager.withDescription(manager.description().withFeature(Maintenance.FEATURE)));
        for (String name : List.of("front", "back")) {
            network(name);
        }
        cluster.lead();
    }

    void network(String name, String... subnets) {
        networks.create(
                new NetworkSpec(
                        name,
                        Map.of(),
                        NetworkSpec.OVERLAY,
                        Map.of(),
                        false,
                        false,
                        false,
                        false,
                        "",
                        Map.of(),
                        Stream.of(subnets)
                                .map(each -> new NetworkSpec.Range(each, "", "", Map.of()))
                                .toList(),
                        ""));
    }

    void joinManager(Node node) {
        cluster.join(node.withRole(Role.MANAGER, new ManagerPeer("a:1", "a:2", "a:3")));
    }

    /// @param labels `KEY=VALUE` without `belt.`
    public static ServiceSpec routed(String name, String network, String... labels) {
        ServiceSpec plain = Specs.on(Specs.replicated(name, 1), network);
        Map<String, String> all =
                Stream.of(labels)
                        .map(each -> each.split("=", 2))
                        .collect(Collectors.toMap(each -> "belt." + each[0], each -> each[1]));
        return new ServiceSpec(name, all, plain.task(), plain.mode(), null, null, null);
    }

    String file(FileKind kind, String name, String text) {
        return files.create(
                new FileSpec(
                        kind, name, Map.of(), "", Bytes.of(text.getBytes(StandardCharsets.UTF_8))));
    }

    public void keepProxy() {
        new ProxyKeeper(cluster.store, cluster.log, cluster.clock).run();
        cluster.settle();
    }

    public <T extends Record> void put(ResourceType<T> type, String name, T value) {
        new ResourceOps(cluster.store, cluster.log).apply(ResourceChange.put(type, name, 0, value));
    }

    Service proxy() {
        return cluster.store.read(ProxySpec::find).orElseThrow();
    }

    String configuration() {
        return config(0);
    }

    String config(int index) {
        String name = proxy().spec().task().container().configs().get(index).name();
        return cluster.store.read(view -> RouteChecks.text(view, FileKind.CONFIG, name));
    }

    /// Runs openssl in a folder.
    static void openssl(Path folder, String words) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/openssl")), "needs the package openssl");
        Process process =
                new ProcessBuilder(("openssl " + words).split(" "))
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    /// Writes `NAME.crt` and `NAME.key`.
    static void certificate(Path folder, String name, String subject)
            throws IOException, InterruptedException {
        openssl(
                folder,
                "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=%1$s -addext subjectAltName=%2$s -out %1$s.crt -keyout %1$s.key"
                        .formatted(name, subject));
    }
}
