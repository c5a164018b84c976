package belt.control.https;

import static belt.control.https.RoutedCluster.routed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.roles.Roles;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.FileKind;
import belt.model.Node;
import belt.model.NodeSpec;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.route.ProxyLabels;
import belt.model.state.HostCertificate;
import belt.model.state.Maintenance;
import belt.store.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProxyKeeperTest {
    private final RoutedCluster world = new RoutedCluster();
    private final SteppedCluster cluster = world.cluster;
    @TempDir private Path folder;

    private List<Task> tasks() {
        return cluster.running(world.proxy().id());
    }

    private String secret(String name, String... parts) throws IOException {
        var text = new StringBuilder();
        for (String part : parts) {
            text.append(Files.readString(folder.resolve(part)));
        }
        return world.file(FileKind.SECRET, name, text.toString());
    }

    @Test
    void theProxyComesAndGoesWithRoutesAndIgnoresTheirTasks() {
        ServiceId web = world.services.create(routed("web", "front", "route.1.host=a.test"));
        ServiceId api =
                world.services.create(
                        routed(
                                "api",
                                "back",
                                "route.1.host=a.test",
                                "route.1.path=/api",
                                "route.1.port=81"));
        world.keepProxy();
        String address =
                cluster.service(api)
                        .virtualAddresses()
                        .getFirst()
                        .addresses()
                        .getFirst()
                        .replace("/24", "");
        assertThat(world.configuration())
                .containsSubsequence(
                        address + ":81", "path_beg /api/", "a.test } route0", "a.test }\n");
        assertThat(tasks())
                .singleElement()
                .satisfies(task -> assertThat(task.attachments()).hasSize(3));

        long version = world.proxy().specVersion();
        cluster.scale(web, 3);
        world.keepProxy();
        assertThat(world.proxy().specVersion()).isEqualTo(version);

        world.services.remove(web);
        world.services.remove(api);
        world.keepProxy();
        assertThat(
                        cluster.store.<Integer>read(
                                view -> view.services().size() + view.files().size()))
                .isZero();
    }

    @Test
    void maintenanceExcludesManagersThatWouldEndIt() {
        Maintenance on = Maintenance.OFF.switched(true, List.of());
        Node older = Specs.withNetworks(Specs.node("older"));
        world.put(Maintenance.KIND, "shop", on);
        assertThat(cluster.store.<Optional<String>>read(view -> Roles.tooOld(view, older)))
                .get()
                .asString()
                .contains("maintenance pages");

        world.joinManager(older);
        assertThatThrownBy(() -> world.put(Maintenance.KIND, "blog", on))
                .hasMessageContaining("manager older is too old");
    }

    @Test
    void refusesWhatTheProxyCouldNotServe() {
        world.services.create(routed("web", "front", "route.1.host=a.test"));
        var port =
                new EndpointSpec(
                        EndpointMode.VIP,
                        List.of(new PortConfig("", Protocol.TCP, 80, 443, PublishMode.HOST)));
        Map.of(
                        routed("other", "front", "route.x.host=A.test", "route.x.path=/"),
                                "a.test/ is already routed to web",
                        routed("other", "front", "route.1.host=b.test\n  bind :22"),
                                "not a host name",
                        routed("other", "host", "route.1.host=b.test"),
                                "attached to a cluster network",
                        routed(
                                        "other",
                                        "front",
                                        "route.1.host=b.test",
                                        "acme.directory=http://ca.test"),
                                "not the URL",
                        routed("other", "front", "route.1.host=b.test", "acme.root=gone"),
                                "there is no config gone",
                        routed("belt-proxy", "front", "route.1.host=b.test"),
                                "service name is already used",
                        Specs.withEndpoint(routed("other", "front", "route.1.host=b.test"), port),
                                "need port 443")
                .forEach((spec, words) ->
                        assertThatThrownBy(() -> world.services.create(spec))
                                .hasMessageContaining(words));
    }

    @Test
    void passesOverLabelsThatAnOlderManagerHasStored() {
        ServiceSpec good = routed("web", "front", "route.1.host=a.test");
        ServiceSpec stored = cluster.service(world.services.create(good)).spec();
        cluster.create(
                routed("bad", "front", "route.1.host=b.test }\nlisten evil")
                        .withTask(stored.task()));
        world.keepProxy();
        assertThat(world.configuration()).contains("a.test").doesNotContain("evil");
    }

    @Test
    void runsOnLabelledNodesAndNeverOnOlderOnes() {
        Node edge = cluster.join(Specs.withNetworks(Specs.node("edge")));
        Node old = cluster.join(Specs.outdated(Specs.node("old")));
        world.services.create(routed("web", "front", "route.1.host=a.test"));
        world.keepProxy();
        assertThat(tasks()).extracting(Task::nodeId).hasSize(2).doesNotContain(old.id());

        NodeSpec spec = edge.spec();
        cluster.propose(
                new Action.SetNodeSpec(
                        edge.id(),
                        new NodeSpec(
                                spec.name(),
                                Map.of(ProxyLabels.NODE, "true"),
                                spec.role(),
                                spec.availability()),
                        Action.ANY_VERSION));
        world.keepProxy();
        assertThat(tasks()).extracting(Task::nodeId).containsExactly(edge.id());
    }

    @Test
    void takesAnOwnCertificateOnlyWithItsKeyAndForItsNames() throws Exception {
        RoutedCluster.certificate(folder, "one", "DNS:*.shop.test");
        RoutedCluster.certificate(folder, "two", "DNS:b.test");
        RoutedCluster.openssl(folder, "ec -in one.key -out sec1.key");
        RoutedCluster.openssl(
                folder,
                "req -x509 -newkey rsa:1024 -nodes -subj /CN=weak -out weak.crt -keyout weak.key");
        secret("mixed", "one.crt", "two.key");
        secret("weak", "weak.crt", "weak.key");
        secret("other", "two.key", "two.crt");
        String chain = secret("chain", "one.crt");
        secret("key", "sec1.key");
        Map.of(
                        "mixed",
                        "does not belong",
                        "weak",
                        "2048 bits",
                        "other",
                        "is for [b.test]",
                        "chain",
                        "no private key",
                        "key",
                        "no certificate found")
                .forEach((name, words) ->
                        assertThatThrownBy(() ->
                                        world.services.create(
                                                routed(
                                                        "web",
                                                        "front",
                                                        "route.1.host=www.shop.test",
                                                        "route.1.certificate=" + name)))
                                .hasMessageContaining(words));

        ServiceId web =
                world.services.create(
                        routed(
                                "web",
                                "front",
                                "route.1.host=www.shop.test",
                                "route.1.certificate=chain",
                                "route.1.key=key"));
        world.keepProxy();
        assertThat(world.configuration()).contains("bind :443").doesNotContain("acme-challenge");
        assertThatThrownBy(() -> world.files.remove(chain)).hasMessageContaining("web");

        world.services.remove(web);
        world.files.remove(chain);
        world.keepProxy();
        assertThat(world.own.list(HostCertificate.KIND)).isEmpty();
    }

    private ServiceSpec withScript(ServiceSpec spec, String script) {
        return spec.withCommand(List.of("sh", "-c", script));
    }

    @Test
    void keepsAProxyThatAnOlderVersionInstalledButRepairsAnotherCommand() {
        world.services.create(routed("web", "front", "route.1.host=a.test"));
        world.keepProxy();
        ServiceSpec wanted = world.proxy().spec();
        String older = "install\nexec haproxy -db \"$@\"\n";
        world.services.update(
                world.proxy().id(), world.proxy().meta().version(), withScript(wanted, older));
        long version = world.proxy().specVersion();
        world.keepProxy();
        assertThat(world.proxy().specVersion()).isEqualTo(version);

        world.services.update(
                world.proxy().id(), world.proxy().meta().version(), withScript(wanted, "true"));
        world.keepProxy();
        assertThat(world.proxy().spec().task().container()).isEqualTo(wanted.task().container());
    }

    @Test
    void refusesProtectionThatItCouldNotEnforce() {
        ServiceSpec spec =
                routed("web", "front", "route.1.host=a.test", "route.1.basic_auth=users");
        assertThatThrownBy(() -> world.services.create(spec))
                .hasMessageContaining("no secret users");
        world.file(FileKind.SECRET, "users", "ada:hunter2");
        assertThatThrownBy(() -> world.services.create(spec))
                .hasMessageContaining("line 1")
                .hasMessageNotContaining("hunter2");
        cluster.join(Specs.outdated(Specs.node("old")));
        assertThatThrownBy(() ->
                        world.services.create(
                                routed(
                                        "web",
                                        "front",
                                        "route.1.host=a.test",
                                        "route.1.allow=10.0.0.0/8")))
                .hasMessageContaining("node old");
    }

    private void keepProxyFor(int seconds) {
        for (int i = 0; i < seconds; i += 2) {
            world.keepProxy();
            cluster.pass(Duration.ofSeconds(2));
        }
    }

    /// Scales a routed service beyond its subnet, in a cluster with two proxies.
    private ServiceId fill(String subnet) {
        cluster.join(Specs.withNetworks(Specs.node("edge")));
        world.network("small", subnet);
        ServiceId web = world.services.create(routed("web", "small", "route.1.host=a.test"));
        world.keepProxy();
        cluster.scale(web, 40);
        keepProxyFor(4);
        return web;
    }

    private void assertProxiesAreCurrent(int networks) {
        assertThat(tasks())
                .hasSize(2)
                .allSatisfy(task -> {
                    assertThat(task.specVersion()).isEqualTo(world.proxy().specVersion());
                    assertThat(task.attachments()).hasSize(networks);
                });
    }

    @Test
    void aServiceCannotTakeTheAddressesOfTheNextProxies() {
        ServiceId web = fill("192.168.7.0/27");
        assertThat(cluster.running(web)).hasSize(23);
        assertThat(cluster.tasks(web))
                .anyMatch(task -> task.status().error().contains("no free address"));
        world.services.create(routed("other", "front", "route.1.host=b.test"));
        keepProxyFor(4);
        assertProxiesAreCurrent(3);
        assertThat(cluster.running(web)).hasSize(23);
    }

    @Test
    void leavesAFullNetworkForAReplacementAndReturns() {
        fill("192.168.7.0/29");
        world.services.create(routed("other", "front", "route.1.host=b.test"));
        keepProxyFor(40);
        assertProxiesAreCurrent(3);

        world.network("tiny", "192.168.8.0/29");
        world.services.create(routed("third", "tiny", "route.1.host=c.test"));
        keepProxyFor(40);
        long version = world.proxy().specVersion();
        keepProxyFor(60);
        assertThat(world.proxy().specVersion())
                .as("two small networks do not take turns")
                .isEqualTo(version);
        assertProxiesAreCurrent(4);
    }
}
