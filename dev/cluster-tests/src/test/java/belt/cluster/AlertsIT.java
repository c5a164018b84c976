package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Causes the problems side by side on real hosts, and waits for them at a webhook while another webhook hangs.
@Tag("full")
class AlertsIT extends SharedCluster {
    private static final String TOKEN = "t0ps3cret";
    private static final List<String> EXPECTED =
            List.of(
                    "service-below-replicas app_waiting",
                    "service-crash-loop app_crashing",
                    "update-paused app_updated",
                    "route-no-proxy own.test/",
                    "route-no-backend own.test/",
                    "job-failed app_failing",
                    "job-overdue app_blocked",
                    "backup-failed app_data",
                    "backup-overdue app_lost",
                    "certificate-expiring own.test",
                    "certificate-missing none.test",
                    "disk-full m2:/var/lib/docker/volumes",
                    "engine-down m2",
                    "node-down w1",
                    "manager-memory m3",
                    "autoscaler-stuck pool[1:2]");

    private final Terminal sh = new Terminal();
    private final Webhook webhook = new Webhook();
    private final AtomicInteger heartbeats = new AtomicInteger();

    @Override
    List<String> programs() {
        return List.of("haproxy", "restic", "openssl");
    }

    @Override
    void make() {
        sh.open(operator);
        sh.ok("cp \"$CLONE\"/dev/cluster-tests/src/test/resources/alerts/* .; belt up -y");
    }

    @Override
    void remove() {
        sh.ok("belt rm -y --accept-risk data-loss,lose-quorum @all");
    }

    @Override
    String portrait() {
        return operator.portrait(List.of("m1", "m2", "m3"))
                + sh.run("belt alert ls; belt stack ps app");
    }

    @Test
    @UsesItUp
    void everyProblemReachesTheWebhookOnce() throws Exception {
        String host = sh.ok("ip -o route get $(belt ip m1) | grep -oP 'src \\K\\S+'");
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(host), 0), 0);
        server.createContext("/" + TOKEN + "/ops", webhook);
        server.createContext("/" + TOKEN + "/hanging", _ -> {});
        server.createContext(
                "/" + TOKEN + "/heartbeat",
                exchange -> {
                    heartbeats.incrementAndGet();
                    exchange.sendResponseHeaders(204, -1);
                });
        server.start();
        try {
            sh.ok(
                    "cat alerts.yaml >>belt.yaml; u=http://%s:%d/%s; OPS=$u/ops HANGING=$u/hanging HEARTBEAT=$u/heartbeat belt up -y"
                            .formatted(host, server.getAddress().getPort(), TOKEN));
            System.out.println(sh.ok("bash cause-problems.sh"));
            awaitAll(webhook.started, EXPECTED);
            allViewsAgree();
            aNewLeaderContinues();
            assertThat(sh.ok("belt ssh 'm[2:3]' -- cat /var/log/belt/beltd.log"))
                    .contains("webhook hanging failed")
                    .doesNotContain(TOKEN);
        } finally {
            server.stop(0);
        }
    }

    private void allViewsAgree() {
        String metrics =
                sh.ok(
                        "c=.belt/demo/certs; for m in m1 m2 m3; do curl -sS --noproxy '*' --cacert $c/ca.pem --cert $c/cert.pem --key $c/key.pem https://$(belt ip $m):2376/metrics; done");
        EXPECTED.forEach(problem ->
                assertThat(metrics)
                        .contains("code=\"" + problem.replaceFirst(" ", "\",subject=\"") + "\""));
        String doctor = sh.fails(1, "belt doctor");
        System.out.println(doctor);
        assertThat(
                        List.of(
                                doctor,
                                sh.ok("belt alert ls"),
                                sh.ok("belt dashboard -o json"),
                                sh.ok("belt why own.test; belt why app_db; belt why m2")))
                .allSatisfy(text ->
                        assertThat(text)
                                .contains(
                                        "route https://own.test/ is not served",
                                        "the last backup of app_data failed",
                                        "on m2 is 100% full"));
    }

    private void aNewLeaderContinues() throws InterruptedException {
        sh.ok("belt ssh m3 -- rm /mnt/ballast; belt machine kill -y m1");
        int before = heartbeats.get();
        sh.await("belt alert ls", ".*disk-full.*");
        sh.ssh("m2", "rm /var/lib/docker/volumes/ballast");
        awaitAll(webhook.started, List.of("manager-unreachable m1"));
        awaitAll(webhook.resolved, List.of("disk-full m2:/var/lib/docker/volumes"));
        Operator.eventually("a heartbeat of the new leader", () -> heartbeats.get() > before);
        assertThat(webhook.started).containsOnlyOnceElementsOf(EXPECTED);
    }

    private static void awaitAll(List<String> received, List<String> wanted)
            throws InterruptedException {
        Operator.becomes(
                "missing alerts",
                () -> wanted.stream().filter(each -> !received.contains(each)).toList(),
                List.of());
    }
}
