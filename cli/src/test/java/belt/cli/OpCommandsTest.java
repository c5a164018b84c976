package belt.cli;

import static belt.cli.Interruption.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.hosts.ChangeGate.Change;
import belt.cli.hosts.Host;
import belt.client.TaskSummary;
import belt.model.Availability;
import belt.model.UpdateStatus;
import belt.model.state.OperationRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// `belt op` in a real cluster. The tests of each operation continue it by `belt op attach`.
@ExtendWith(SharedCluster.Resolver.class)
@Tag("slow")
class OpCommandsTest {
    private static final Change FIRST_DRAIN = new Change("POST /belt/v1/drains", 1);

    @Test
    void cancellingWhatNobodyWorksOnLetsTasksComeBack(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String worker = cluster.workers().getFirst();
            KILL.cut(cluster, "node upgrade --reboot " + worker, FIRST_DRAIN);
            cluster.await(
                    "the drain", () -> cluster.node(worker).availability() == Availability.DRAIN);
            assertThat(cluster.belt("node ls").err)
                    .contains(worker + " is drained for an unfinished operation");

            assertThat(cluster.belt("op cancel " + open(cluster)).err)
                    .contains(worker + " accepts tasks again");
            cluster.assertWhole();
        });
    }

    @Test
    void aFailedOneNamesItsCommand(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String worker = cluster.workers().getFirst();
            cluster.gate()
                    .at(new Change(worker + ": start", 1), cluster.host(worker)::failNextBoot);
            cluster.belt(7, "node upgrade --reboot --timeout 1s " + worker);
            String id =
                    cluster.belt("op ls -q")
                            .out
                            .lines()
                            .filter(each -> each.matches("\\d+"))
                            .toList()
                            .getLast();
            String again = "node upgrade --reboot " + worker;
            assertThat(cluster.belt(1, "op attach " + id).err)
                    .contains("try:  belt " + again + "\n");

            cluster.belt(again);
            cluster.assertWhole();
        });
    }

    @Test
    void anUpdateOfAServiceIsListedAndRolledBack(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            cluster.deploy("--update-delay 1h --update-monitor 1ms");
            cluster.belt("service update -d --image hello:2 web");
            cluster.await("the first new task", () -> images(cluster).contains("hello:2"));
            assertThat(cluster.belt("op ls").out).containsPattern("service/web\\s+running");

            assertThat(cluster.belt("op cancel service/web").err)
                    .contains("belt op attach service/web");
            assertThat(
                            cluster.api()
                                    .services()
                                    .require("web")
                                    .updateStatus()
                                    .filter(UpdateStatus::isRollback))
                    .isPresent();
            cluster.await(
                    "the way back", () -> images(cluster).equals(Collections.nCopies(5, "hello")));
            cluster.belt("service rm web");
        });
    }

    /// The belt that works hears of it when it next writes its record, after five seconds.
    @Test
    void aCancelledOneEndsBetweenTwoNodesAndGoesOnElsewhere(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            List<Host> workers = cluster.workers().stream().map(cluster::host).toList();
            List<Integer> boots = workers.stream().map(Host::boots).toList();
            cluster.gate()
                    .at(
                            FIRST_DRAIN,
                            () -> {
                                cluster.await(
                                        "its record", () -> !cluster.openOperations().isEmpty());
                                cluster.belt("op cancel " + open(cluster));
                                Map<String, OperationRecord> asked = cluster.openOperations();
                                cluster.await(
                                        "its next record",
                                        () -> !cluster.openOperations().equals(asked));
                            });

            assertThat(cluster.belt(143, "node upgrade --reboot").err)
                    .contains("cancelled with belt op cancel");
            assertThat(workers).map(Host::boots).containsExactly(boots.get(0) + 1, boots.get(1));
            assertThat(cluster.nodes())
                    .allMatch(node -> node.availability() == Availability.ACTIVE);

            cluster.belt("op attach " + open(cluster));
            assertThat(workers)
                    .map(Host::boots)
                    .containsExactly(boots.get(0) + 1, boots.get(1) + 1);
            cluster.assertWhole();
        });
    }

    @Test
    void oneThatRunsIsFollowedToItsEnd(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String worker = cluster.workers().getFirst();
            BeltRun other = cluster.operator();
            var followed = new CompletableFuture<Integer>();
            cluster.gate()
                    .at(
                            FIRST_DRAIN,
                            () -> {
                                cluster.await(
                                        "its record", () -> !cluster.openOperations().isEmpty());
                                String id = open(cluster);
                                Thread.ofVirtual()
                                        .start(() ->
                                                followed.complete(other.run("op", "attach", id)));
                                cluster.await(
                                        "the other operator",
                                        () -> other.errSoFar().contains(", by "));
                            });

            cluster.belt("node upgrade --reboot " + worker);
            assertThat(followed.get()).isZero();
            assertThat(other.err)
                    .startsWith("belt node upgrade --reboot " + worker)
                    .endsWith("done\n");
            cluster.assertWhole();
        });
    }

    private static List<String> images(HostedCluster cluster) {
        return cluster.api().tasks().list(Map.of()).stream()
                .filter(TaskSummary::running)
                .map(TaskSummary::image)
                .toList();
    }

    /// The number of the only operation that has not ended.
    private static String open(HostedCluster cluster) {
        assertThat(cluster.openOperations()).hasSize(1);
        return cluster.openOperations().keySet().iterator().next();
    }
}
