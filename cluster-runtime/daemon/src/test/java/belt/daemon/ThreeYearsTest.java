package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.OperatorSummary;
import belt.core.Secret;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.health.AlertReceiver;
import belt.model.schedule.Schedule;
import belt.pki.Credentials;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Three years of a cluster with two long power-offs. The only manual step is the one that an alert asks for.
@Tag("full")
class ThreeYearsTest {
    @AutoClose private final AgingCluster aging = new AgingCluster(3, 1);
    private final TestCluster cluster = aging.cluster;
    private final List<String> alerts = new CopyOnWriteArrayList<>();

    @Test
    void nothingExpiresWithoutAnAlert() throws IOException {
        HttpServer webhook =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext(
                "/",
                exchange -> {
                    alerts.add(
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.UTF_8));
                    exchange.sendResponseHeaders(204, -1);
                });
        webhook.start();
        try {
            deploy(Secret.of("http://127.0.0.1:" + webhook.getAddress().getPort()));
            List<String> ids = cluster.nodes().stream().map(TestNode::id).toList();
            Credentials ci = createOperator(365);
            runUntil(61, ci);
            powerOffFor(100, ci);
            runUntil(345, ci);

            Await.until(
                    "the expiry is a problem",
                    () -> cluster.api().health().problems(),
                    all -> all.stream().anyMatch(each -> each.subject().equals("operator ci")));
            runUntil(365 - 14, ci);
            Await.until(
                    "the webhook is told",
                    alerts::toString,
                    text -> text.contains("operator ci expires at"));
            Credentials renewed = createOperator(1_000);

            powerOffFor(400, renewed); // the API certificates expire too
            assertThat(aging.ping(cluster.leader(), ci)).doesNotStartWith("HTTP/1.1 200");
            runUntil(3 * 365, renewed);
            assertThat(cluster.nodes()).map(TestNode::id).isEqualTo(ids);
        } finally {
            webhook.stop(0);
        }
    }

    private void deploy(Secret url) throws IOException {
        aging.mirrorOperatorCa();
        cluster.api()
                .resources()
                .put(
                        AlertReceiver.KIND,
                        "ops",
                        AlertReceiver.of("aging", AlertReceiver.Format.JSON, url),
                        url);
        ServiceSpec web = ServiceSpec.ofProcess("web", List.of("serve"));
        cluster.api().services().create(web);
        cluster.api()
                .services()
                .create(
                        new ServiceSpec(
                                "nightly",
                                Map.of(Schedule.CRON, "0 3 * * *", Schedule.OVERLAP, "replace"),
                                web.task(),
                                new ServiceMode.ReplicatedJob(1, 1),
                                null,
                                null,
                                null));
    }

    private Credentials createOperator(int days) {
        Credentials issued = aging.issue(cluster.operatorCa(), "ci", Duration.ofDays(days));
        cluster.api()
                .operators()
                .add(
                        new OperatorSummary(
                                issued.certificate().getSerialNumber().toString(16),
                                "ci",
                                "deploy",
                                aging.clock.instant(),
                                issued.certificate().getNotAfter().toInstant(),
                                null,
                                "",
                                "",
                                null));
        return issued;
    }

    /// Each step is shorter than the life of a node certificate.
    private void runUntil(int day, Credentials ci) {
        while (aging.day() < day) {
            long runs = nightlyRuns();
            aging.advance((int) Math.min(70, day - aging.day()));
            awaitWorking(ci, runs);
            cluster.awaitRunning("web", 1);
        }
    }

    private void powerOffFor(int days, Credentials ci) {
        long runs = nightlyRuns();
        aging.powerOffFor(days);
        cluster.nodes().forEach(TestNode::start);
        awaitWorking(ci, runs);
    }

    private void awaitWorking(Credentials ci, long earlierRuns) {
        aging.awaitRenewed();
        for (TestNode node : cluster.nodes()) {
            Await.until(
                    "CI reaches " + node + " on day " + aging.day(),
                    () -> aging.ping(node, ci),
                    head -> head.startsWith("HTTP/1.1 200"));
        }
        Await.until(
                "the nightly job starts on day " + aging.day(), () -> nightlyRuns() > earlierRuns);
    }

    private long nightlyRuns() {
        return cluster.store()
                .read(view -> view.services().stream().mapToLong(Service::jobIteration).sum());
    }
}
