package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.Capture;
import belt.cluster.cloud.OwnServer;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// One cluster across the fake EC2, the fake DigitalOcean and an own server behind NAT, with managers at both clouds.
class AcrossSitesIT extends CloudClusterContract {
    private static final String SERVER = "basement";
    private static final String MARKER = "only-for-members";

    @Override
    String machines() throws IOException, InterruptedException {
        return """
        provider: aws
        machines:
          - {name: manager1, role: manager}
          - {name: worker1}
          - {name: "manager[2:3]", role: manager, provider: digitalocean}
          - name: %s
            provider: generic
            options: {address: "%s", ssh-user: %s, ssh-key: %s}
        """
                .formatted(SERVER, OwnServer.SSH, OwnServer.USER, bed.ownServer().key());
    }

    @Override
    List<String> nodes() {
        return List.of(SERVER, "manager1", "manager2", "manager3", "worker1");
    }

    @Override
    List<String> publicNodes() {
        return nodes().stream().filter(node -> !node.equals(SERVER)).toList();
    }

    @Test
    @Order(10)
    void nothingCrossesBetweenSitesInClearAndInsideOneVxlanStaysPlain() throws Exception {
        try (Capture between = bed.captureBetweenSites();
                Capture ec2 = bed.captureInside(bed.ec2().guests().getFirst());
                Capture ocean = bed.captureInside(bed.ocean().guests().getFirst())) {
            everyPairSays(MARKER);
            meshIsWhole(); // the ingress network too

            assertThat(between.packets("udp port 51821 and host " + OwnServer.PUBLIC_ADDRESS))
                    .isNotEmpty();
            assertThat(between.shows(MARKER)).as("the tasks' text between the sites").isFalse();
            assertThat(
                            between.packets(
                                    Capture.BETWEEN_MACHINES
                                            + " and not udp port 51821 and not tcp portrange 2376-2378"))
                    .as("all but WireGuard and TLS")
                    .isEmpty();
            for (Capture inside : List.of(ec2, ocean)) {
                assertThat(inside.shows(MARKER)).as("the tasks' text inside a site").isTrue();
                assertThat(inside.packets("udp port 4789")).isNotEmpty();
                assertThat(inside.packets("udp portrange 51820-51821")).isEmpty();
            }
        }
    }

    /// The server's link, less WireGuard and VXLAN.
    @Test
    @Order(10)
    void tasksHaveTheMtuOfTheNarrowestWay() {
        assertThat(Integer.parseInt(probe(WORKER, "mtu")))
                .isBetween(1450 - 80 - 50, 1450 - 60 - 50);
    }

    /// The server stays, and its engine with it.
    @Override
    Set<String> leftOnHost(Set<String> things) {
        return things.stream()
                .filter(thing -> !thing.matches("process (dockerd|containerd) .*"))
                .collect(Collectors.toSet());
    }

    @Test
    @Order(22)
    void theOwnServerKeepsNothingOfTheCluster() throws Exception {
        String left =
                bed.askAll(
                        "ls /opt/belt 2>/dev/null; docker ps -q; ip netns list; ip -o link | grep belt;"
                                + " nft list tables | grep belt; ip rule | grep -v -E 'lookup (local|main|default)'");
        assertThat(left.strip().lines()).containsExactly("> server");
    }
}
