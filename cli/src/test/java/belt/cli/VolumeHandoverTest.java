package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.command.Tree;
import belt.cli.hosts.ChangeGate.Change;
import belt.cli.term.Interrupts;
import belt.cli.term.Signal;
import belt.client.ResourceClient;
import belt.client.TaskSummary;
import belt.core.RandomId;
import belt.http.testkit.RawClient;
import belt.model.NodeId;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// How the leader changes the claims of a task with two volumes, and how `belt op` shows that, in a real cluster.
@ExtendWith(SharedCluster.Resolver.class)
class VolumeHandoverTest {
    private static final String MOVE = "volume move --no-copy --accept-risk data-loss ";

    private static final Change SUBMISSION = new Change("POST /belt/v1/handovers", 1);

    @Test
    void claimsMoveTogetherOrNotAtAll(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String first = cluster.workers().getFirst();
            String second = cluster.workers().getLast();
            cluster.belt(
                    "service create -d --name db --update-monitor 1ms --label belt.claims= --mount src=data,dst=/data --mount src=log,dst=/log hello");
            cluster.belt(MOVE + "data " + first);
            cluster.belt(MOVE + "log " + first);
            assertOn(cluster, first);

            assertThat(cluster.belt(MOVE + "data " + second).err)
                    .contains("stopping db for volume data, log", "db was stopped for ");
            assertOn(cluster, second);
            assertThat(cluster.api().tasks().list(Map.of("service", List.of("db"))))
                    .filteredOn(TaskSummary::running)
                    .extracting(TaskSummary::nodeId)
                    .containsExactly(cluster.node(second).id());
            assertThat(cluster.belt("op ls").out)
                    .containsPattern(
                            "volume/\\w{8}\\s+done\\s.*data, log: moved\\s+belt volume move");
            assertThat(cluster.belt("history").out).containsPattern("volume data.*volume move");

            aMoveCanBeCanceled(cluster, second, first);
            theLeaderNeedsNoCommandToFinish(cluster, first);
            aRequestWithoutAResponseIsRepeated(cluster, second);
            anOlderBeltCannotHoldAClaim(cluster, second);

            cluster.api().services().remove("db");
            cluster.await("the end of db", () -> cluster.api().services().find("db").isEmpty());
            cluster.api().volumes().claims().forEach(cluster.api().volumes()::removeClaim);
            ResourceClient resources = cluster.api().resources();
            resources
                    .list(VolumeHandover.KIND)
                    .forEach(each -> resources.remove(VolumeHandover.KIND, each.name()));
        });
    }

    private static void aMoveCanBeCanceled(HostedCluster cluster, String from, String to)
            throws Exception {
        String operation = submitMove(cluster, to);
        cluster.await(
                "the final copy",
                () -> cluster.belt("op ls").out.contains("copying the last changes"));
        BeltRun rival = cluster.operator();
        assertThat(rival.run(HostedCluster.words(MOVE + "data " + to))).isNotZero();
        assertThat(rival.err).contains("volume.in-use", "belt op attach " + operation);

        cluster.belt("op cancel -y " + operation);
        assertThat(cluster.belt(1, "op attach " + operation).err)
                .contains("was not moved: it was canceled");
        assertOn(cluster, from);
    }

    private static void theLeaderNeedsNoCommandToFinish(HostedCluster cluster, String to) {
        BeltRun run = cluster.operator();
        var interrupts = new CompletableFuture<Interrupts>();
        run.tree = new Tree(List.of(new Interruption.Tapped(run.tree, interrupts)));
        cluster.gate().reset();
        cluster.gate().at(SUBMISSION, () -> Signal.ctrlC(interrupts.join()));
        assertThat(run.run(HostedCluster.words(MOVE + "data " + to))).isEqualTo(130);
        cluster.gate().reset();
        String operation = run.err.replaceFirst("(?s).*(volume/\\w{8}).*", "$1");
        assertThat(run.err)
                .contains(
                        "belt op cancel " + operation,
                        "continues in the cluster; to follow it: belt op attach " + operation);

        cluster.belt("op attach " + operation);
        assertOn(cluster, to);
        assertThat(cluster.belt(10, "op cancel -y " + operation).err)
                .contains("cannot be canceled");
    }

    private static void aRequestWithoutAResponseIsRepeated(HostedCluster cluster, String to) {
        var lost = new AtomicBoolean();
        cluster.gate().reset();
        cluster.gate()
                .at(
                        SUBMISSION,
                        () -> {
                            if (!lost.getAndSet(true)) {
                                throw ApiError.unavailable("the outcome is unknown");
                            }
                        });
        cluster.belt(MOVE + "data " + to);
        assertThat(lost).isTrue();
        assertOn(cluster, to);
    }

    private static void anOlderBeltCannotHoldAClaim(HostedCluster cluster, String node)
            throws IOException {
        try (var older = RawClient.connect(cluster.hosts().nodes().leader().socket())) {
            older.send(
                    "PUT /belt/v1/claims/data?version=1 HTTP/1.1\r\nHost: node\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: 15\r\n\r\n{\"Moving\":true}");
            assertThat(older.rest()).contains("too old to move or restore volumes");
        }
        assertOn(cluster, node);
    }

    /// The move waits for a final copy that nobody makes.
    private static String submitMove(HostedCluster cluster, String to) {
        List<VolumeHandover.Part> parts =
                cluster.api().volumes().claims().stream()
                        .map(claim ->
                                new VolumeHandover.Part(
                                        claim.volume(),
                                        claim.identity(),
                                        null,
                                        new NodeId(claim.nodeId()),
                                        "",
                                        ""))
                        .toList();
        String id = RandomId.next();
        cluster.api()
                .volumes()
                .submit(
                        new HandoverRequest(
                                id, new NodeId(cluster.node(to).id()), parts, Map.of(), true));
        return VolumeHandover.operation(id);
    }

    private static void assertOn(HostedCluster cluster, String node) {
        assertThat(cluster.api().volumes().claims())
                .hasSize(2)
                .allMatch(claim -> claim.hostname().equals(node) && !claim.moving());
    }
}
