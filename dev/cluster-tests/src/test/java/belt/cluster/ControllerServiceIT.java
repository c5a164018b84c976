package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.NetworkBed;
import belt.provider.digitalocean.testkit.FakeDigitalOcean;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The controller of groups as a service on a manager at the fake DigitalOcean, behind its firewall, without the operator's folder.
@Tag("full")
class ControllerServiceIT extends SharedCluster {
    private static final String FILE =
            """
            cluster: sky
            provider: digitalocean
            machines:
              - {name: manager1, role: manager}
              - {name: "pool[1:3]", min: 0, max: 2, engine: false, labels: {tier: web}}
            autoscale: {controller: service, budget: 20/month, idle: 20s}
            """;

    @SuppressWarnings("NullAway.Init") // set by make
    private CloudBed bed;

    private final Terminal sh = new Terminal();

    @Override
    List<String> programs() {
        return NetworkBed.PROGRAMS;
    }

    @Override
    void make() throws IOException, InterruptedException {
        bed = CloudBed.start(Operator.CLONE, operator.folder().resolve("disks"));
        operator = operator.with(bed.environment());
        sh.open(operator);
        operator.file("belt.yaml", FILE.replace("controller: service, ", ""));
        sh.ok("belt up -y --accept-risk cost; belt use sky");
    }

    @Override
    void remove() throws Exception {
        sh.run("belt down -y --accept-risk data-loss");
        bed.close();
    }

    @Override
    String portrait() {
        return sh.run("belt logs belt-autoscale; belt why pool").out()
                + operator.portrait(List.of("manager1"));
    }

    @Test
    @UsesItUp
    void buysAndRemovesMachinesThatTheOperatorThenKnows() throws Exception {
        operator.file("belt.yaml", FILE);
        assertThat(sh.fails(10, "belt up -y")).contains("cost");
        sh.ok("belt up -y --accept-risk cost");
        assertThat(sh.ok("belt up -y 2>&1"))
                .contains("nothing to do")
                .doesNotContain("belt-autoscale", "keeps");
        assertThat(sh.ok("belt service inspect belt-autoscale; belt logs belt-autoscale"))
                .doesNotContain(FakeDigitalOcean.TOKEN);
        sh.ok("belt cluster rotate-keys -y");
        assertThat(bed.ocean().keys()).isEmpty();

        operator.file(
                "belt.yaml",
                FILE
                        + "services: {web: {runtime: exec, command: [sleep, '9999'], constraints: [node.labels.tier==web]}}");
        sh.ok("belt up -y");
        assertThat(bed.ocean().paid()).containsExactly("manager1", "pool1");
        sh.await("belt ls -o name | xargs", "manager1 pool1");
        assertThat(sh.ok("belt ssh pool1 -- hostname")).isEqualTo("pool1");

        assertThat(sh.ok("belt ssh pool1 -- cat /etc/ssh/ssh_host_ed25519_key.pub"))
                .doesNotContain("belt-first-boot");
        sh.ok("belt cluster rotate-keys -y ssh operator-ca");
        sh.ok("belt ssh pool1 -- true");

        sh.ok("belt service update -d --force belt-autoscale; belt service rm web");
        Operator.becomes("the droplets", bed.ocean()::paid, List.of("manager1"));
        sh.await("belt ls -o name | xargs", "manager1");

        // Automatic volume recovery needs the service without any group.
        operator.file("belt.yaml", FILE.replaceAll(".*pool.*\n|, budget[^}]*", ""));
        sh.ok("belt up -y; belt service update --force belt-autoscale");
        assertThat(sh.ok("belt up -y 2>&1")).contains("nothing to do");

        operator.file("belt.yaml", FILE.replace("controller: service, ", ""));
        assertThat(sh.ok("belt up -y >&2; belt service ls -q; belt secret ls -q")).isEmpty();
    }
}
