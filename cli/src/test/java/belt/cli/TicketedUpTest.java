package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Exit;
import belt.cli.hosts.Guests;
import belt.model.Availability;
import belt.pki.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `up` creates cloud workers with join tickets. Their machines have no SSH server.
@Tag("full")
class TicketedUpTest {
    @AutoClose private HostedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = HostedCluster.startAlone();
    }

    private void write(String workers) throws IOException {
        Files.writeString(
                cluster.folder().resolve("belt.yaml"),
                "cluster: demo\nprovider: booting\nmachines: [{name: node1, role: manager, provider: hosted}, "
                        + workers
                        + "]\nservices: {web: {image: registry.invalid/app}}\n");
    }

    @Test
    void workersJoinWithTheirSpecsAndOneThatNeverBootsIsSkipped() throws IOException {
        write("{name: w1, labels: {tier: web}}, {name: w2, availability: drain}, {name: dead1}");
        var requests = new CopyOnWriteArrayList<String>();
        cluster.hosts().observe(requests::add);

        assertThat(cluster.belt(Exit.PARTLY_FAILED, "up --timeout 8s").err)
                .contains("skipped 1 of 4 nodes", "dead1: has not joined");

        assertThat(cluster.folder().resolve(".belt/demo/known_hosts"))
                .content()
                .contains(Guests.hostKey("w1"), Guests.hostKey("w2"))
                .containsOnlyOnce("belt-first-boot");
        assertThat(cluster.labels("w1")).containsEntry("tier", "web");
        assertThat(cluster.node("w2").availability()).isEqualTo(Availability.DRAIN);
        assertThat(requests)
                .anyMatch(each -> each.contains("/tickets/"))
                .noneMatch(each -> each.startsWith("POST /nodes/"));
        assertThat(cluster.tasks()).hasSize(1);
        assertThat(cluster.belt("up --plan").out)
                .contains("dead1")
                .doesNotContain("w1", "w2", "order");
        assertThat(cluster.belt(Exit.PARTLY_FAILED, "up").err).contains("skipped 1 of 4 nodes");
        assertThat(cluster.hosts().guests().boots()).hasSize(3);

        cluster.api().nodes().change("w1", spec -> spec.drainedFor("spot interruption"));
        assertThat(cluster.api().nodes().listSince(cluster.node("w1").version()))
                .extracting(node -> node.hostname())
                .containsExactly("w1");
        write("{name: 'w[1:2]', availability: active}");
        cluster.belt("up --accept-risk data-loss");
        assertThat(cluster.node("w1").availability()).isEqualTo(Availability.DRAIN);
        assertThat(cluster.node("w2").availability()).isEqualTo(Availability.ACTIVE);
        assertThat(cluster.hosts().guests().names()).containsExactly("w1", "w2");
    }

    @Test
    void ordersWorkersBeforeTheOtherManagersJoin() throws Exception {
        cluster.close();
        cluster = HostedCluster.start(2);
        write("{name: node2, role: manager, provider: hosted}, {name: w1}");
        var requests = new CopyOnWriteArrayList<String>();
        cluster.hosts().observe(requests::add);

        cluster.belt("up");

        assertThat(String.join(" ", requests)).containsSubsequence("/tickets/", "/swarm/join");
        assertThat(cluster.workers()).containsExactly("w1");
    }

    @Test
    void aRefusedPurchaseStopsNeitherOtherWorkersNorTheDeployment() throws IOException {
        write("{name: big1, options: {most: 0}}, {name: w1}");

        assertThat(cluster.belt(Exit.PARTLY_FAILED, "up").err).contains("skipped 1 of 3 nodes");
        assertThat(cluster.workers()).containsExactly("w1");
        assertThat(cluster.tasks()).hasSize(1);

        write("{name: big1}, {name: w1}");
        cluster.belt("up");
        assertThat(cluster.hosts().guests().boots()).containsExactly("w1", "big1");
    }

    @Test
    void pinsTheHostKeyOfAWorkerThatJoinedAfterAnInterruption() throws IOException {
        write("{name: w1}");
        cluster.belt("up");
        // Recreates the state of a run that stopped right after its order.
        var knownHosts = cluster.folder().resolve(".belt/demo/known_hosts");
        var journal = knownHosts.resolveSibling("journal.jsonl");
        String address = cluster.belt("ip w1").out.strip();
        Files.move(journal.resolveSibling("journal-history.jsonl"), journal);
        List<String> lines = Files.readAllLines(journal);
        String answer =
                lines.stream().filter(each -> each.contains("\"answered\"")).toList().getLast();
        Files.write(journal, lines.subList(0, lines.indexOf(answer) + 1));
        Files.write(
                knownHosts,
                Files.readAllLines(knownHosts).stream()
                        .filter(each -> !each.contains(address))
                        .toList());

        cluster.belt("up");
        assertThat(knownHosts).content().contains(address + " " + Guests.hostKey("w1"));
        assertThat(cluster.hosts().guests().boots()).containsExactly("w1");
    }

    @Test
    void issuesTicketsOnlyForImagesWithSystemd() throws IOException {
        var requests = new CopyOnWriteArrayList<String>();
        cluster.hosts().observe(requests::add);

        // The provider refuses each order, which stops the command only for machines that use SSH.
        write("{name: w1, image: alpine-3.23, options: {most: 0}}");
        cluster.belt(Exit.REFUSED, "up");
        write("{name: w2, options: {most: 0, image: '1234'}}");
        cluster.belt(Exit.REFUSED, "up");
        assertThat(requests).noneMatch(each -> each.contains("/tickets/"));

        write("{name: w3, image: ubuntu-24.04}");
        cluster.belt("up");
        assertThat(cluster.workers()).containsExactly("w3");
    }

    @Test
    void aWorkerGetsAnApiCertificateWithTheAddressInTheInventory() throws IOException {
        cluster.belt("create 1gb w1 --driver booting --join worker");
        var nodes = cluster.hosts().nodes();
        var certificate = nodes.node("w1").config().tlsDir().resolve("server.pem");
        cluster.await("the certificate", () -> Files.exists(certificate));

        assertThat(Pem.certificates(Files.readString(certificate)).getFirst().toString())
                .contains("IPAddress: " + cluster.belt("ip w1").out.strip(), "DNSName: w1");
    }

    @Test
    void warnsWhenTheClusterOutgrowsTheNetworkOfAGlobalService() throws IOException {
        cluster.belt("network create --subnet 10.9.0.0/29 small");
        cluster.belt("service create -d --name agent --mode global --network small hello");

        write("{name: 'w[1:3]'}");
        assertThat(cluster.belt("up --plan").err).doesNotContain("small");
        write("{name: 'w[1:4]'}");
        assertThat(cluster.belt("up --plan").err)
                .contains("network small has 5 addresses but will need 6");
    }
}
