package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.Condition;
import belt.cluster.cloud.NetworkBed;
import belt.cluster.cloud.OwnServer;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A cluster with one manager at each fake cloud and a worker behind NAT, with delay, jitter and loss between all of them and
/// the operator. Every Raft message and every heartbeat of another node crosses that link.
@Tag("full")
class DistantSitesIT extends SharedCluster {

    @SuppressWarnings("NullAway.Init") // set by make
    private CloudBed bed;

    private final Terminal sh = new Terminal();

    @Override
    List<String> programs() {
        return Stream.concat(NetworkBed.PROGRAMS.stream(), Stream.of("wirefilter", "vde_plug"))
                .toList();
    }

    @Override
    void make() throws IOException, InterruptedException {
        bed =
                CloudBed.start(
                        Operator.CLONE, operator.folder().resolve("disks"), Condition.DISTANCE);
        operator = operator.with(bed.environment());
        sh.open(operator);
        operator.file(
                "belt.yaml",
                """
                cluster: sky
                provider: aws
                compose: compose.yaml
                machines:
                  - {name: manager1, role: manager}
                  - {name: manager2, role: manager, provider: digitalocean}
                  - {name: manager3, role: manager, provider: hetzner}
                  - {name: basement, provider: generic, options: {address: "%s", ssh-user: %s, ssh-key: %s}}
                """
                        .formatted(OwnServer.SSH, OwnServer.USER, bed.ownServer().key()));
        deploy(1);
    }

    @Override
    void remove() throws InterruptedException {
        try {
            sh.ok("belt down -y --accept-risk data-loss");
        } finally {
            bed.close();
        }
    }

    @Override
    String portrait() throws InterruptedException {
        return bed.askAll("hostname; wg; journalctl --no-pager -o cat -n 80 -u beltd");
    }

    @Test
    @UsesItUp
    void keepsItsLeaderAndItsNodesDuringADeployment() throws Exception {
        String connect =
                "curl -sS -o /dev/null -w %{time_connect} http://"
                        + sh.ok("belt ip manager2")
                        + ":8080/";
        assertThat(Double.parseDouble(sh.ok(connect))).as("from the operator").isGreaterThan(0.13);
        assertThat(Double.parseDouble(sh.ssh("manager1", connect)))
                .as("between sites")
                .isGreaterThan(0.13);

        deploy(2);

        assertThat(logged("became leader|lost leadership")).hasSize(1);
        assertThat(logged("marking node .* down")).isEmpty();

        // A real failure is still detected, which also shows that the check above can fail.
        sh.ssh("basement", "sudo systemctl kill --kill-whom=main -s STOP beltd");
        sh.await("belt docker node inspect -f '{{.Status.State}}' basement", "down");
        assertThat(logged("marking node .* down")).isNotEmpty();
        sh.ssh("basement", "sudo systemctl kill --kill-whom=main -s CONT beltd");
    }

    private void deploy(int release) throws IOException, InterruptedException {
        operator.file(
                "compose.yaml",
                """
                services:
                  web:
                    image: hello
                    environment: {RELEASE: "%d"}
                    ports: ["8080:80"]
                    deploy: {mode: global}
                """
                        .formatted(release));
        sh.ok("belt up -y --accept-risk cost");
        sh.await(
                "curl -sS -m 20 -H 'Connection: close' \"http://$(belt ip manager2):8080/?[1-12]\" | grep -oP 'on node \\K\\w+' | sort -u | xargs",
                "basement manager1 manager2 manager3");
    }

    /// The matching lines in the logs of all daemons.
    private List<String> logged(String regex) throws InterruptedException {
        return bed.askAll("journalctl --no-pager -o cat -u beltd")
                .lines()
                .filter(Pattern.compile(regex).asPredicate())
                .toList();
    }
}
