package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.Capture;
import belt.cluster.cloud.CloudBed;
import belt.cluster.cloud.OwnServer;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One cluster across the fake EC2, the fake DigitalOcean and an own server behind NAT, with managers at both clouds.
@Tag("full")
class AcrossSitesIT extends CloudClusterContract {
    private static final String SERVER = "basement";
    private static final String MARKER = "only-for-members";

    private static final String CLOUDS =
            """
            provider: aws
            machines:
              - {name: manager1, role: manager}
              - {name: worker1}
              - {name: "manager[2:3]", role: manager, provider: digitalocean}
            """;

    /// The server's links, routes, rules and tables that an engine alone does not have.
    private static final String BELTS_THINGS =
            "ls /opt/belt 2>/dev/null; docker ps -q; ip netns list; wg show interfaces; ip -o link | grep belt;"
                    + " ip route show table all | grep -E 'belt| table [0-9]'; nft list tables | grep belt;"
                    + " iptables-save | grep -i belt; ip rule | grep -v -E 'lookup (local|main|default)$'";

    @Override
    String machines() throws IOException, InterruptedException {
        return withServer(bed, "worker", "");
    }

    /// @param more options, each after a comma
    static String withServer(CloudBed bed, String role, String more)
            throws IOException, InterruptedException {
        return CLOUDS
                + "  - {name: %s, role: %s, provider: generic, options: {address: \"%s\", ssh-user: %s, ssh-key: %s%s}}\n"
                        .formatted(
                                SERVER,
                                role,
                                OwnServer.SSH,
                                OwnServer.USER,
                                bed.ownServer().key(),
                                more);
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
                // VXLAN takes its source port from a hash, which may give one of these
                assertThat(inside.packets("udp dst portrange 51820-51821")).isEmpty();
            }
        }
    }

    @Test
    void aLargeServiceIsReachedThoughNodesKnowSubsets() throws Exception {
        new SubsetChecks(this).check();
    }

    @Test
    void aLargeServiceIsReachedOnAnEncryptedNetwork() throws Exception {
        ok("network", "create", "--opt", "encrypted", "safe");
        moveProbes("sky_pairs", "safe");
        new SubsetChecks(this).check();
        moveProbes("safe", "sky_pairs");
        Operator.eventually(
                "it is removed", () -> belt("docker", "network", "rm", "safe").code() == 0);
    }

    private void moveProbes(String from, String to) {
        ok(
                "docker",
                "service",
                "update",
                "--network-rm=" + from,
                "--network-add=name=" + to + ",alias=probe",
                "sky_probe");
    }

    /// The server's link, less WireGuard and VXLAN.
    @Test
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
    void dockerReachesTheServerBehindNat() {
        assertThat(ok("docker", "--host", SERVER, "info", "--format", "{{.Name}}"))
                .isEqualTo(SERVER + "\n");
    }

    @Test
    void theMonitorWorksAcrossSites() throws Exception {
        theMonitorReadsEveryNodeAndLetsOnlyTheOperatorIn();
    }

    @Test
    @UsesItUp
    void aServerThatIsTakenOutOfTheFileKeepsNothingOfTheCluster() throws Exception {
        assertThat(onServer(BELTS_THINGS))
                .contains("belt-sites", "belt_guard", " table ", "lookup");
        describe(CLOUDS);
        ok("up", "-y", "--accept-risk", "data-loss", "belt.yaml");
        assertThat(onServer(BELTS_THINGS)).isBlank();
    }

    private String onServer(String script) throws InterruptedException {
        return bed.askAll(script).split("> server", -1)[1];
    }
}
