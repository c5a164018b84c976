package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;

/// Four machines for several groups of tests. Those that need three managers run first.
@Tag("full")
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class OperatedClusterIT extends SharedCluster {
    private final Terminal sh = new Terminal();

    @Override
    List<String> programs() {
        return List.of("cfssl", "fish", "openssl", "prometheus", "influxd", "influx");
    }

    @Override
    void make() throws Exception {
        sh.open(operator);
        sh.createMachines();
    }

    @Override
    void remove() throws Exception {
        sh.ok("belt rm -y --accept-risk data-loss,lose-quorum 'node[1:4]'");
    }

    @Override
    String portrait() {
        return operator.portrait(Terminal.NODES);
    }

    /// Finds the machines without a cluster, since a class's own tests run before the nested ones.
    @Test
    void nodesJoinWithTheRightTokenOnly() throws Exception {
        assertThat(sh.ok("docker swarm init --advertise-addr $node1"))
                .containsPattern("--token SWMTKN-1-\\S{76} " + sh.ok("echo $node1") + ":2377");
        assertThat(sh.fails(1, "docker node demote node1")).contains("demote the last manager");
        String old = sh.ok("docker swarm join-token -q worker");
        String necessary = "A valid join token is necessary to join this cluster";
        refusesToken("SWMTKN-1-abc", "invalid join token");
        refusesToken(old.substring(0, 80) + "00000", necessary);
        refusesToken(
                old.replaceFirst("SWMTKN-1-.{10}", "SWMTKN-1-0000000000"),
                "does not belong to the cluster of the join token");
        sh.ok("docker swarm join-token --rotate worker");
        refusesToken(old, necessary);
        assertThat(sh.ok("docker node ls --format '{{.Hostname}}'")).isEqualTo("node1");
        sh.ok(
                """
                on node4 swarm join --token $(docker swarm join-token -q worker) $node1:2377
                for n in node2 node3; do on $n swarm join --token $(docker swarm join-token -q manager) $node1:2377; done
                """);
        sh.awaitNodes();
        assertThat(sh.fails(1, "on node4 node ls"))
                .contains("This node is not a swarm manager. Worker nodes can't be used");
        assertThat(sh.fails(1, "docker node rm --force node2")).contains("must be demoted");
        assertThat(sh.fails(1, "docker node rm node4")).contains("is not down");
        assertThat(sh.ok("docker info --format '{{json .Swarm}}'"))
                .contains(
                        "\"LocalNodeState\":\"active\"",
                        "\"ControlAvailable\":true",
                        "\"Nodes\":4",
                        "\"Managers\":3",
                        "\"RemoteManagers\":[{",
                        "\"Cluster\":{");
        assertThat(sh.ok("on node4 info --format '{{.Swarm.ControlAvailable}}'"))
                .isEqualTo("false");
    }

    private void refusesToken(String token, String reason) {
        assertThat(sh.fails(1, "belt docker --host node4 swarm join $node1:2377 --token " + token))
                .contains(reason)
                .doesNotContain(token);
    }

    @Nested
    @Order(1)
    class Service extends ServiceChecks {
        Service() {
            super(sh);
        }
    }

    @Nested
    @Order(2)
    class Ca extends CaChecks {
        Ca() {
            super(sh);
        }
    }

    @Nested
    @Order(3)
    class Manager extends ManagerChecks {
        Manager() {
            super(sh);
        }
    }

    @Nested
    @Order(4)
    class Observation extends ObservationChecks {
        Observation() {
            super(sh);
        }
    }

    @Nested
    @Order(5)
    class Monitor extends MonitorChecks {
        Monitor() {
            super(sh);
        }
    }

    @Nested
    @Order(6)
    class Traefik extends TraefikChecks {
        Traefik() {
            super(sh);
        }
    }

    @Nested
    @Order(7)
    class Autoscale extends AutoscaleChecks {
        Autoscale() {
            super(sh);
        }
    }

    @Nested
    @Order(8)
    class Doctor extends DoctorChecks {
        Doctor() {
            super(sh);
        }
    }
}
