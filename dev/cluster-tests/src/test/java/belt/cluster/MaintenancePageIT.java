package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A maintenance page on three managers, with the real HAProxy.
@Tag("full")
class MaintenancePageIT extends SharedCluster {
    private static final List<String> NODES = List.of("node1", "node2", "node3");

    private static final String MACHINES =
            """
            belt cluster new --driver local demo; belt use demo
            belt create 1gb 'node[1:3]'; belt init node1; belt join node2 node3; belt node promote node2 node3
            for node in node{1..3}; do belt ip $node >$node; done
            """;

    private static final String FILE =
            """
            services:
              web:
                image: hello
                stop_signal: SIGKILL
                deploy: {replicas: 2, update_config: {monitor: 1s}}
                x-belt: {routes: [{host: shop.test, https: false}%s]}
            """;

    private static final String DEPLOY = "belt stack deploy --resolve-image never shop 2>&1";

    private final Terminal sh = new Terminal();

    @Override
    List<String> programs() {
        return List.of("haproxy");
    }

    @Override
    void make() {
        sh.open(operator);
        sh.ok(MACHINES);
    }

    @Override
    void remove() {
        sh.ok("belt rm -y --accept-risk data-loss,lose-quorum @all");
    }

    @Override
    String portrait() {
        return operator.portrait(NODES)
                + sh.run("belt service ps belt-proxy; belt logs --tail 20 belt-proxy");
    }

    /// Prints the status and `Retry-After`, and saves the body.
    private static String request(String node, String host) {
        return "curl -sS -m 30 --noproxy '*' -o body -w '%{http_code} %header{retry-after}' -H 'Host: "
                + host
                + "' http://$(<"
                + node
                + ")/";
    }

    private void assertPage(List<String> nodes, String host) {
        for (String node : nodes) {
            assertThat(sh.ok(request(node, host) + "; cmp body 503.html")).isEqualTo("503 600");
        }
    }

    @Test
    @UsesItUp
    void thePageStaysThroughADeploymentAndTheLossOfTheLeader() throws Exception {
        operator.file("compose.yaml", FILE.formatted(""));
        operator.file("503.html", "<p>100% später, $HOME %[src]\n");
        sh.ok(DEPLOY);

        sh.ok("belt stack maintenance on shop --page 503.html --retry-after 10m");
        assertPage(NODES, "shop.test");

        operator.file("compose.yaml", FILE.formatted(", {host: new.test, https: false}"));
        assertThat(sh.ok(DEPLOY)).contains("belt stack maintenance off shop");
        assertPage(NODES, "new.test");

        String leader =
                sh.ok(
                        "belt docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | awk '/Leader/ {print $1}'");
        List<String> others = NODES.stream().filter(node -> !node.equals(leader)).toList();
        sh.ok("belt machine kill -y " + leader + "; belt active " + others.getFirst());
        sh.await("belt docker node ls --format '{{.Status}}' | sort | xargs", "Down Ready Ready");
        assertPage(others, "shop.test");

        sh.ok("belt stack maintenance off shop");
        for (String node : others) {
            sh.await(request(node, "shop.test"), "200");
        }
    }
}
