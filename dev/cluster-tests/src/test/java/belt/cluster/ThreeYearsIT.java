package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// More than three years on real hosts, with two long power-offs. libfaketime moves the clocks of belt and beltd only.
@Tag("full")
class ThreeYearsIT extends SharedCluster {
    private static final String SHIFTED =
            "clock=$PWD/clock; belt() (. \"$clock/clock.sh\"; exec \"$CLONE/belt\" \"$@\")\n";
    private static final String CURL =
            "curl -sS -m 10 --noproxy '*' --cacert trusted --connect-to ::$(<address): https://shop.test/";
    private static final String SERIAL = CURL + " -w '%{certs}' | grep -m1 Serial";
    private static final String NODES = "belt node ls --format '{{.ID}} {{.Status}}' | sort";
    private static final String IDENTITY = "/var/lib/belt/certificates/swarm-node.pem";

    private final Terminal sh = new Terminal();
    private final List<String> alerts = new CopyOnWriteArrayList<>();
    private String nodes = "";
    private String page = "";

    @Override
    List<String> programs() {
        return List.of("haproxy", "pebble", "restic", "openssl");
    }

    @Override
    void make() {
        sh.open(operator);
        sh.ok("cp \"$CLONE\"/dev/cluster-tests/src/test/resources/aging/* .; bash setup.sh");
    }

    @Override
    void remove() {
        sh.ok("kill -9 $(cat *.pid) || :; " + SHIFTED + "belt down -y --accept-risk data-loss");
    }

    @Override
    String portrait() {
        return sh.run(
                        SHIFTED
                                + "set +e; belt cert status; belt node ls; belt stack ps shop; tail -n 20 *.log; belt exec @all -- tail -n 60 /var/log/belt/beltd.log")
                + "\n"
                + alerts;
    }

    @Test
    @UsesItUp
    void nothingExpiresWithoutAnAlert() throws Exception {
        HttpServer webhook = HttpServer.create(new InetSocketAddress(sh.ok("cat host"), 0), 0);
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
            ok(
                    "echo \"alerts: {webhooks: {ops: {url: 'http://$(<host):%d/'}}}\" >>belt.yaml; belt up -y"
                            .formatted(webhook.getAddress().getPort()));
            passTheYears();
        } finally {
            webhook.stop(0);
        }
    }

    private void passTheYears() throws InterruptedException {
        nodes = ok(NODES);
        await(CURL, "\\w+");
        // Proxies from before the first certificate refuse HTTPS until they are replaced.
        await("belt service inspect -f '{{.UpdateStatus.State}}' belt-proxy", "completed");
        page = ok(CURL);
        String serial = ok(SERIAL);
        sh.ssh("pool1", "cp " + IDENTITY + " /root/first.pem");

        powerOffUntil(100);
        ok("belt start -y @all");
        awaitWorking(100);

        jumpTo(365 - 14);
        Operator.await(
                "an alert about CI",
                alerts::toString,
                text -> text.contains("operator ci expires at"));
        awaitWorking(365 - 14);
        ok("belt operator renew ci --days 1000 >ci-folder");

        // The API certificates expire too, and the worker returns from an old disk image.
        sh.ssh("pool1", "cp /root/first.pem " + IDENTITY);
        powerOffUntil(751);
        assertThat(ok("belt up -y 2>&1")).contains("pool1 is rejoining");
        awaitWorking(751);

        ok(
                "(. clock/clock.sh; exec \"$CLONE/belt\" cluster autoscale) >autoscaler.log 2>&1 & echo $! >autoscaler.pid");
        await("belt why pool", "(?!.*no controller is running).*1 ready node.*");
        ok("cp .belt/aging/certs/cert.pem previous.pem");
        jumpTo(1_250);
        // Any command would renew the certificate, so none runs until the autoscaler has.
        await("cmp -s .belt/aging/certs/cert.pem previous.pem || echo renewed", "renewed");
        awaitWorking(1_250);
        await("belt cert status | grep -cE 'server.*7(29|30) days'", "4");
        await(SERIAL, "(?!" + Pattern.quote(serial) + ").+");
        ok("sed -i 's/min: 1/min: 0/' belt.yaml; belt up -y");
        await("belt ls -o name | xargs", "m1 m2 m3");
        assertThat(ok("cat autoscaler.log")).contains("removes pool1");
        await("belt doctor >&2 && echo healthy", "healthy");
        System.out.println(String.join("\n", alerts));
    }

    private void powerOffUntil(int day) {
        ok(
                "belt exec @all -- 'echo +%1$dd >/opt/clock/after-boot'; belt stop -y --accept-risk lose-quorum @all; echo +%1$dd >clock/offset"
                        .formatted(day));
    }

    private void jumpTo(int day) {
        ok(
                "move='echo +%dd >clock/next; mv clock/next clock/offset'; belt exec @all -- \"cd /opt; $move\"; eval \"$move\""
                        .formatted(day));
    }

    private void awaitWorking(int day) throws InterruptedException {
        await(
                "belt cert status >status.log && grep -cE 'node.*(89|90) days' status.log; cat status.log >&2",
                "4");
        await(NODES, Pattern.quote(nodes));
        await(CURL, Pattern.quote(page));
        ok("cd \"$(<ci-folder)\"; belt service update -y -d --label-add day=" + day + " shop_web");
        // A current backup has this state because the repository is on the node's disk.
        await("belt volume ls -o json", ".*\"state\": ?\"local\".*");
    }

    private String ok(String script) {
        return sh.ok(SHIFTED + script);
    }

    private void await(String script, String expected) throws InterruptedException {
        sh.await(SHIFTED + script, expected);
    }
}
