package belt.control.push;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.pki.ClusterCa;
import belt.store.Action;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class InfluxPushTest {
    private static final Duration PERIOD = Duration.ofMillis(20);

    private final SteppedCluster cluster = new SteppedCluster();
    private final LinkedBlockingQueue<String> received = new LinkedBlockingQueue<>();

    private void send(String url) {
        var made = Specs.cluster(ClusterCa.create(cluster.clock));
        var spec = made.spec().withLabels(Map.of(InfluxPush.LABEL, url));
        cluster.propose(new Action.PutCluster(made.withSpec(spec), 0));
    }

    @Test
    void theSeriesAreThoseOfSwarm2k() throws Exception {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/write",
                exchange -> {
                    byte[] body = exchange.getRequestBody().readAllBytes();
                    received.add(
                            exchange.getRequestURI().getQuery()
                                    + "\n"
                                    + new String(body, StandardCharsets.UTF_8));
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        server.start();
        var node = cluster.join(Specs.node("no de1"));
        cluster.lead();
        cluster.create(Specs.replicated("web", 2));
        cluster.settle();
        try (var push = new InfluxPush(cluster.store, cluster.clock, PERIOD)) {
            push.start();
            assertThat(received.poll(100, TimeUnit.MILLISECONDS)).as("no address yet").isNull();
            send("http://127.0.0.1:" + server.getAddress().getPort() + "/write?db=telegraf");
            String time = cluster.clock.instant().getEpochSecond() + "000000000\n";
            assertThat(received.poll(10, TimeUnit.SECONDS))
                    .startsWith("db=telegraf\n")
                    .contains("swarm_node,node_hostname=no\\ de1,node_id=" + node.id().value())
                    .contains(" cpu_shares=", "i,memory=")
                    .contains("swarm n_nodes=1i,n_services=1i,n_tasks=2i " + time)
                    .contains("swarm_task_status,status=Running count=2i " + time);
        } finally {
            server.stop(0);
        }
    }
}
