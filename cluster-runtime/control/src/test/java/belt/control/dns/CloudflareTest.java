package belt.control.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.project.PreviewCluster;
import belt.model.Availability;
import belt.model.Node;
import belt.model.ServiceId;
import belt.model.state.ProjectPreview;
import belt.store.Action;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CloudflareTest extends DnsKeeperContract {
    @Override
    TestZone open(Path directory) throws IOException {
        return new FakeCloudflare();
    }

    private FakeCloudflare api() {
        return (FakeCloudflare) zone;
    }

    @Test
    void editsRecordsInPlaceAndKeepsThemBehindTheCdn() throws IOException {
        api().add(new FakeCloudflare.Entry("1", HOST, "A", "203.0.113.1", 1, true));
        dns.configure(TestZone.SECRET, 60, HOST);
        dns.route(HOST);
        dns.withdraw(1, 2);
        assertPublished(HOST, 3, 4);
        assertThat(api().entries(HOST, "A")).allMatch(FakeCloudflare.Entry::proxied);
        assertThat(api().deletions).hasValue(0);

        dns.release(1, 2, 3, 4);
        assertPublished(HOST);
        dns.restartManager();
        dns.pass();
        assertThat(api().entries(HOST, "A")).isNotEmpty().allMatch(FakeCloudflare.Entry::proxied);
    }

    @Test
    void aNameThatIsTakenFromAProxiedWildcardStaysBehindTheCdn() throws IOException {
        api().add(new FakeCloudflare.Entry("1", "*.shop.test", "A", "203.0.113.1", 1, true));
        dns.configure(TestZone.SECRET, 60, HOST);
        dns.route(HOST);
        assertPublished(HOST, 1, 2);
        assertThat(api().entries(HOST, "A")).allMatch(FakeCloudflare.Entry::proxied);
    }

    @Test
    void managesAPartOfAZoneButNoDelegatedName() throws IOException {
        zone.add("*.shop.test", "A", "203.0.113.1");
        zone.add("shop.test", "NS", "ns.cloudflare.test");
        zone.add("lab.apps.shop.test", "NS", "ns.elsewhere.test");
        dns.zones = List.of("apps.shop.test");
        dns.configure(TestZone.SECRET, 60, "a.apps.shop.test");
        dns.route("a.apps.shop.test", "b.apps.shop.test", "c.lab.apps.shop.test");
        assertPublished("a.apps.shop.test", 1, 2);
        assertThat(dns.problem("b.apps.shop.test")).contains("*.shop.test");
        assertPublished("c.lab.apps.shop.test");
        assertThat(dns.problem("c.lab.apps.shop.test")).contains("delegates lab.apps.shop.test");
    }

    @Test
    void theRecordsOfAPreviewGoAsSoonAsItHasEnded() throws IOException {
        dns.route("other.shop.test");
        ServiceId web = dns.route(HOST);
        Instant now = dns.cluster.clock.instant();
        ProjectPreview preview = PreviewCluster.ready("pr", now).ending(now);
        dns.world.put(
                ProjectPreview.KIND,
                "pr",
                preview.withHoldings(
                        preview.holdings()
                                .adding(List.of(), List.of(HOST, "other.shop.test"), List.of())));
        dns.world.services.remove(web);
        dns.pass();
        assertPublished(HOST);
        assertPublished("other.shop.test", 1, 2);
    }

    @Test
    void backsOffWhileRateLimited() throws IOException {
        api().rateLimited = true;
        dns.route(
                IntStream.range(0, 30)
                        .mapToObj(i -> "h" + i + ".shop.test")
                        .toArray(String[]::new));
        IntStream.range(0, 60).forEach(_ -> dns.pass());
        assertThat(api().requests).hasValueLessThan(60);
        api().rateLimited = false;
        dns.pass(Duration.ofMinutes(1));
        assertPublished("h29.shop.test", 1, 2);
    }

    @Test
    void aLabelOverridesOrExcludesANode() throws IOException {
        Map.of(1, "none", 2, "192.0.2.9, 2001:DB8:0::9")
                .forEach((number, value) -> {
                    Node node = dns.cluster.node(dns.node(number));
                    dns.cluster.propose(
                            new Action.PutNode(
                                    node.withSpec(
                                            node.spec().withLabel(AddressSelector.LABEL, value)),
                                    node.meta().version()));
                });
        dns.route(HOST);
        assertPublished(HOST, 9, 3);
    }

    @Test
    void prefersProxyNodesToThoseChosenBeforeTheFirstRoute() throws IOException {
        dns.pass();
        dns.cluster.availability(dns.node(1), Availability.PAUSE);
        dns.route(HOST);
        assertPublished(HOST, 2, 3);
    }

    @Test
    void aLeaderWithoutQuorumChangesNothing() throws IOException {
        dns.route(HOST);
        IntStream.rangeClosed(2, 4).forEach(i -> dns.cluster.down(dns.node(i)));
        try (var isolated =
                new DnsKeeper(
                        dns.cluster.store,
                        _ -> CompletableFuture.failedFuture(new IllegalStateException("no quorum")),
                        Map::of,
                        Set::of,
                        dns.cluster.clock,
                        Instant.EPOCH)) {
            assertThatThrownBy(isolated::pass).hasStackTraceContaining("no quorum");
        }
        assertPublished(HOST, 1, 2);
    }
}
