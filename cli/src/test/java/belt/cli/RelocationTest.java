package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.hosts.ChangeGate.Change;
import belt.client.ClaimSummary;
import belt.daemon.testkit.TestNode;
import belt.model.Placement;
import belt.model.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// What the commands that move tasks find out first, in a real cluster.
@ExtendWith(SharedCluster.Resolver.class)
@Tag("full")
class RelocationTest {
    private static final String ON_WORKERS = "constraints: [node.role==worker]";
    private static final String UNCLAIMED = "volumes: {data: {x-belt: {claim: false}}}";
    private static final String DB =
            "volumes: ['data:/data'], deploy: {placement: {" + ON_WORKERS + "}}";

    /// Runs a test beside the service `shop_db` alone, and gives it the name of a node with a task.
    private static void with(
            SharedCluster shared, String service, BiConsumer<HostedCluster, String> test)
            throws Throwable {
        shared.use(cluster -> {
            clear(cluster);
            String node = deploy(cluster, service);
            cluster.gate().reset();
            test.accept(cluster, node);
            clear(cluster);
            cluster.assertWhole();
        });
    }

    private static void clear(HostedCluster cluster) {
        cluster.api().services().list().forEach(each -> cluster.api().services().remove(each.id()));
        cluster.await("no task", () -> cluster.tasks().isEmpty());
        cluster.api().volumes().claims().forEach(cluster.api().volumes()::removeClaim);
    }

    private static String deploy(HostedCluster cluster, String service) {
        return deploy(cluster, service, UNCLAIMED);
    }

    private static String deploy(HostedCluster cluster, String service, String volumes) {
        write(cluster, "shop.yaml", "services: {db: {image: hello, " + service + "}}\n" + volumes);
        cluster.belt("stack deploy -d --resolve-image never -c shop.yaml shop");
        cluster.await(
                "its tasks",
                () ->
                        cluster.api().services().list().stream()
                                .allMatch(each -> each.running() > 0 && each.missing() == 0));
        return Collections.min(cluster.tasks().values());
    }

    private static void write(HostedCluster cluster, String file, String text) {
        try {
            Files.writeString(cluster.folder().resolve(file), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertAsks(HostedCluster cluster, String line, String node) {
        cluster.gate().reset();
        BeltRun plan = cluster.belt(line + " --plan");
        String effect = line.startsWith("rm ") ? "is lost with " : "stays behind on ";
        assertThat(plan.out).as(line).contains("~ volume shop_data  " + effect + node);
        assertThat(plan.err).as(line).contains("requires accepting the risk data-loss");
        assertThat(cluster.belt(10, line).err)
                .contains("volume shop_data", "data-loss was not accepted");
        assertThat(cluster.gate().changes()).as(line).isEmpty();
    }

    @Test
    void aConfirmationDoesNotCoverDataThatArrivesDuringThePrompt(SharedCluster shared)
            throws Throwable {
        with(
                shared,
                DB,
                (cluster, node) -> {
                    for (String verb :
                            List.of("rm", "machine rm", "stop", "restart", "swarm leave")) {
                        String name = "late-" + verb.replace(' ', '-');
                        BeltRun run = interactive(cluster);
                        run.confirmAfter(() -> {
                            int tasks = cluster.tasks().size();
                            cluster.belt(
                                    "service create -d --name %1$s --mount src=%1$s,dst=/data --constraint node.hostname==%2$s hello"
                                            .formatted(name, node));
                            cluster.await("the new task", () -> cluster.tasks().size() > tasks);
                            cluster.gate().reset();
                        });

                        run.belt(
                                verb.equals("machine rm") ? 1 : 6,
                                HostedCluster.words(
                                        verb
                                                + " "
                                                + node
                                                + (verb.equals("machine rm")
                                                        ? " --accept-risk data-loss"
                                                        : "")));

                        assertThat(run.err).contains("the data on the selected machines");
                        assertThat(cluster.gate().changes()).as(verb).isEmpty();
                    }
                });
    }

    @Test
    void aWorkerThatIsPromotedDuringThePromptIsNotRemoved(SharedCluster shared) throws Throwable {
        with(
                shared,
                DB,
                (cluster, node) -> {
                    BeltRun run = interactive(cluster);
                    run.confirmAfter(() -> cluster.belt("node promote " + node));

                    run.belt(6, "rm", node);

                    assertThat(run.err).contains("the managers of cluster");
                    cluster.belt("node demote " + node);
                });
    }

    @Test
    void aConfirmationHoldsIfNothingChanges(SharedCluster shared) throws Throwable {
        with(
                shared,
                DB,
                (cluster, node) -> {
                    BeltRun run = interactive(cluster);
                    run.confirmAfter(() -> {});

                    run.belt(0, "restart", node);

                    assertThat(run.err).contains("[y/N]");
                    assertThat(cluster.gate().changes()).isNotEmpty();
                });
    }

    private static BeltRun interactive(HostedCluster cluster) {
        BeltRun run = cluster.operator();
        run.env.remove("BELT_YES");
        return run;
    }

    @Test
    void aVolumeStaysBehindOnlyIfTheRiskIsAccepted(SharedCluster shared) throws Throwable {
        with(
                shared,
                DB,
                (cluster, node) -> {
                    for (String verb :
                            List.of(
                                    "node drain",
                                    "node upgrade --reboot",
                                    "node rm -f",
                                    "swarm leave",
                                    "rm",
                                    "stop",
                                    "restart",
                                    "resize --accept-risk cost 8gb")) {
                        assertAsks(cluster, verb + " " + node, node);
                    }
                    assertAsks(cluster, "node replace " + node + " " + cluster.spare(), node);
                    assertThat(cluster.belt("node drain --plan " + cluster.follower()).err)
                            .isEmpty();

                    cluster.belt("node drain --accept-risk data-loss " + node);
                    assertThat(cluster.tasks().values()).hasSize(1).doesNotContain(node);
                    assertAsks(cluster, "node rm -f " + node, node);
                    cluster.belt("node update --availability active " + node);
                });
    }

    @Test
    void aDatabaseThatALabelPinsIsNotStopped(SharedCluster shared) throws Throwable {
        with(
                shared,
                DB,
                (cluster, node) -> {
                    cluster.belt("node update --label-add disk=db " + node);
                    clear(cluster);
                    deploy(cluster, DB.replace("node.role==worker", "node.labels.disk==db"));
                    Map<String, String> tasks = cluster.tasks();
                    cluster.gate().reset();

                    BeltRun plan = cluster.belt("node drain --plan " + node);
                    assertThat(plan.out)
                            .contains(
                                    "~ task shop_db.1  no other place than "
                                            + node
                                            + " (node.labels.disk==db), with volume shop_data");
                    assertThat(plan.err).contains("this will be refused");
                    cluster.belt(10, "node drain --accept-risk data-loss " + node);
                    cluster.belt(10, "node upgrade --reboot");
                    assertThat(cluster.belt("restart --plan " + node).err)
                            .doesNotContain("data-loss");
                    assertThat(cluster.gate().changes()).isEmpty();
                    assertThat(cluster.tasks()).isEqualTo(tasks);

                    // the new node gets the label, and no volume
                    String replace = "node replace " + node + " " + cluster.spare();
                    assertAsks(cluster, replace, node);
                    cluster.belt("service scale -d shop_db=0");
                    cluster.await(
                            "no record of a task",
                            () -> cluster.api().tasks().list(Map.of()).isEmpty());
                    assertAsks(cluster, replace, node);
                    cluster.belt("node update --label-rm disk " + node);
                });
    }

    @Test
    void theRoomOnOtherNodesIsCounted(SharedCluster shared) throws Throwable {
        String workers = "placement: {" + ON_WORKERS + "}";
        Map<String, String> reasons =
                Map.of(
                        "deploy: {replicas: 4, resources: {reservations: {memory: 300M}}, "
                                + workers
                                + "}",
                        "MiB of memory short",
                        "deploy: {replicas: 4, placement: {max_replicas_per_node: 3, "
                                + ON_WORKERS
                                + "}}",
                        "the limit of 3",
                        "ports: [{target: 80, published: 80, mode: host}], deploy: {replicas: 2, "
                                + workers
                                + "}",
                        "a host-mode port of the service is in use",
                        "deploy: {restart_policy: {condition: none}}",
                        "restart condition is none");
        for (Map.Entry<String, String> each : reasons.entrySet()) {
            with(
                    shared,
                    each.getKey(),
                    (cluster, node) -> {
                        assertThat(cluster.belt(10, "node drain " + node).err)
                                .containsPattern("task shop_db.\\d: no other place")
                                .contains(each.getValue());
                        assertThat(cluster.gate().changes()).isEmpty();
                    });
        }
    }

    @Test
    void aMachineOfAnotherArchitectureTakesNoPlace(SharedCluster shared) throws Throwable {
        with(
                shared,
                "deploy: {replicas: 2, placement: {" + ON_WORKERS + "}}",
                (cluster, node) -> {
                    var placement =
                            new Placement(
                                    List.of("node.role==worker"),
                                    List.of(),
                                    1,
                                    List.of(new Platform("amd64", "linux")));
                    cluster.api()
                            .services()
                            .change(
                                    "shop_db",
                                    spec -> spec.changeTask(task -> task.withPlacement(placement)));
                    TestNode spare = cluster.hosts().nodes().node(cluster.spare());
                    String replace = "node replace " + node + " " + spare.name();
                    spare.machine().architecture("aarch64");
                    spare.restart();
                    assertThat(cluster.belt(10, replace).err).contains("no other place");
                    spare.machine().architecture("x86_64");
                    spare.restart();
                    assertThat(cluster.belt(replace + " --plan").out)
                            .doesNotContain("no other place");
                });
    }

    @Test
    void aSmallerMachineTakesNoPlace(SharedCluster shared) throws Throwable {
        with(
                shared,
                "deploy: {replicas: 2, resources: {reservations: {memory: 600M}}, placement: {"
                        + ON_WORKERS
                        + "}}",
                (cluster, node) -> {
                    cluster.belt("resize --accept-risk cost 512mb " + cluster.spare());
                    assertThat(cluster.belt(10, "node replace " + node + " " + cluster.spare()).err)
                            .contains("MiB of memory short");
                });
    }

    @Test
    void aBatchThatWouldStopAllReplicasIsSplit(SharedCluster shared) throws Throwable {
        with(
                shared,
                "deploy: {replicas: 3, placement: {max_replicas_per_node: 3, " + ON_WORKERS + "}}",
                (cluster, _) ->
                        assertThat(
                                        cluster.belt(
                                                        "node upgrade --reboot --batch 2 --canary 2 --plan")
                                                .err)
                                .doesNotContain("refused"));
    }

    @Test
    void aBatchFindsRoomOnTheOneBefore(SharedCluster shared) throws Throwable {
        with(
                shared,
                "deploy: {placement: {" + ON_WORKERS + "}}",
                (cluster, _) -> {
                    assertThat(cluster.belt("node upgrade --reboot --plan").err)
                            .doesNotContain("refused");
                    assertThat(
                                    cluster.belt(
                                                    "node upgrade --reboot --batch 2 --canary 2 --plan")
                                            .err)
                            .contains("refused");
                });
    }

    @Test
    void aGlobalServiceComesBackToItsVolume(SharedCluster shared) throws Throwable {
        with(
                shared,
                DB.replace("deploy: {", "deploy: {mode: global, "),
                (cluster, node) -> {
                    assertThat(cluster.belt("node drain --plan " + node).out)
                            .doesNotContain("shop");
                    assertAsks(cluster, "swarm leave " + node, node);
                });
    }

    @Test
    void aDemotionMovesWhatMustRunOnAManager(SharedCluster shared) throws Throwable {
        with(
                shared,
                DB.replace("worker", "manager"),
                (cluster, node) -> {
                    cluster.release();
                    assertAsks(cluster, "manager upgrade " + node, node);
                    assertThat(cluster.belt("node demote --plan " + node).out)
                            .contains("volume shop_data");
                });
    }

    @Test
    void aFileMovesTasksByRolesAndByConstraints(SharedCluster shared) throws Throwable {
        with(
                shared,
                DB,
                (cluster, node) -> {
                    String size = cluster.belt("ls " + node + " -o template={{size}}").out.strip();
                    write(
                            cluster,
                            "role.yaml",
                            "cluster: demo\nprovider: hosted\nmachines: [{name: %s, role: manager, size: %s}]\n"
                                    .formatted(node, size));
                    assertAsks(cluster, "up role.yaml", node);

                    String leader = cluster.leader();
                    write(
                            cluster,
                            "moved.yaml",
                            "name: shop\nservices: {db: {image: hello, "
                                    + DB.replace("worker", "manager")
                                    + "}}\n"
                                    + UNCLAIMED);
                    write(
                            cluster,
                            "app.yaml",
                            "cluster: demo\nprovider: hosted\nmachines: [{name: %s, role: manager, size: %s}]\ncompose: moved.yaml\n"
                                    .formatted(
                                            leader,
                                            cluster.belt("ls " + leader + " -o template={{size}}")
                                                    .out
                                                    .strip()));
                    assertAsks(cluster, "up app.yaml", node);
                });
    }

    @Test
    void aVolumeThatIsNewSinceThePlanEndsAnUpgrade(SharedCluster shared) throws Throwable {
        with(
                shared,
                DB,
                (cluster, _) -> {
                    clear(cluster);
                    List<String> workers = cluster.workers();
                    cluster.gate()
                            .at(
                                    new Change(workers.getFirst() + ": stop", 1),
                                    () -> deploy(cluster, DB));
                    assertThat(cluster.belt(9, "node upgrade --reboot").err)
                            .contains("data-loss was not accepted");
                    assertThat(cluster.tasks().values()).containsExactly(workers.getLast());
                    clear(cluster);
                    cluster.belt("node upgrade --reboot");
                });
    }

    @Test
    void neitherAFreshLossNorAnElectionHidesTheRisk(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            String left = cluster.leader();
            List<String> others =
                    cluster.managers().stream().filter(each -> !each.equals(left)).toList();
            cluster.host(others.getFirst()).switchOff();
            assertThat(cluster.belt(10, "stop " + left).err)
                    .contains("lose-quorum was not accepted");

            cluster.host(others.getLast()).switchOff();
            cluster.await("no leader", () -> cluster.api(left).ping().leaderless());
            assertThat(cluster.belt(10, "rm --accept-risk data-loss " + left).err)
                    .contains("lose-quorum was not accepted: cannot determine");
            assertThat(cluster.gate().changes()).isEmpty();
        });
        shared.close();
    }

    @Test
    void aNewConstraintNamesTheVolumeThatItLeaves(SharedCluster shared) throws Throwable {
        with(
                shared,
                DB,
                (cluster, node) -> {
                    String away = "node.hostname!=" + node;
                    String left = "stays behind on " + node;
                    write(
                            cluster,
                            "away.yaml",
                            "services: {db: {image: hello, "
                                    + DB.replace("node.role==worker", "'" + away + "'")
                                    + "}}\n"
                                    + UNCLAIMED);
                    assertThat(
                                    cluster.belt(
                                                    "stack deploy --plan --resolve-image never -c away.yaml shop")
                                            .out)
                            .contains("~ volume shop_data  " + left);
                    assertThat(cluster.belt("service update --plan --env-add A=b shop_db").out)
                            .doesNotContain(left);
                    assertThat(
                                    cluster.belt(
                                                    "service update --constraint-add "
                                                            + away
                                                            + " shop_db")
                                            .err)
                            .contains("volume shop_data: " + left);
                    assertThat(cluster.tasks().values()).hasSize(1).doesNotContain(node);
                });
    }

    @Test
    void anUpgradeLetsAClaimedDatabaseWaitForItsNode(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            clear(cluster);
            String node = deploy(cluster, DB, "volumes: {data: {}}");
            assertThat(cluster.belt("node upgrade --reboot").err)
                    .contains("starts again when the node is back");
            assertThat(cluster.tasks().values()).containsExactly(node);
            clear(cluster);
        });
    }

    @Test
    void aDefaultClaimLeavesARemovedNodeOnlyIfTheRiskIsAccepted(SharedCluster shared)
            throws Throwable {
        shared.use(cluster -> {
            clear(cluster);
            deploy(
                    cluster,
                    "volumes: ['data:/data'], deploy: {restart_policy: {delay: 1ms}, placement: {"
                            + ON_WORKERS
                            + "}}",
                    "volumes: {data: {}}");
            for (String command :
                    List.of(
                            "node replace NODE " + cluster.spare(),
                            "swarm leave NODE",
                            "rm NODE")) {
                String node = cluster.api().volumes().claims().getFirst().hostname();
                String line = command.replace("NODE", node);
                if (command.startsWith("rm")) {
                    cluster.belt("service update --constraint-rm node.role==worker shop_db");
                }
                assertAsks(cluster, line, node);
                assertThat(cluster.belt(10, line).err).contains("--move-volumes");
                cluster.belt(line + " --accept-risk data-loss");
                String next = cluster.api().volumes().claims().getFirst().hostname();
                assertThat(next).isNotEqualTo(node);
                cluster.await("the task on " + next, () -> cluster.tasks().containsValue(next));
            }
        });
        shared.close();
    }

    @Test
    void upClaimsTheVolumesOfBothKindsOfServices(SharedCluster shared) throws Throwable {
        shared.use(cluster -> {
            clear(cluster);
            String leader = cluster.leader();
            write(
                    cluster,
                    "claimed.yaml",
                    "name: shop\nservices: {db: {image: hello, " + DB + "}}\nvolumes: {data: {}}");
            String file =
                    """
                    cluster: demo
                    provider: hosted
                    machines: [{name: %s, role: manager, size: %s}]
                    compose: claimed.yaml
                    services: {own: {image: hello, volumes: ['rows:/rows'], EXTRA}}
                    """
                            .formatted(
                                    leader,
                                    cluster.belt("ls " + leader + " -o template={{size}}")
                                            .out
                                            .strip());
            write(cluster, "both.yaml", file.replace("EXTRA", ON_WORKERS));
            assertThat(cluster.belt("up --plan both.yaml").out)
                    .containsPattern("\\+ claim +rows")
                    .containsPattern("\\+ claim +shop_data");
            cluster.belt("up both.yaml");
            assertThat(cluster.api().volumes().claims())
                    .extracting(ClaimSummary::volume)
                    .containsExactly("rows", "shop_data");
            assertThat(cluster.belt("up both.yaml").out).contains("nothing to do");

            write(cluster, "both.yaml", file.replace("EXTRA", "constraints: [node.role==manager]"));
            assertThat(cluster.belt(10, "up both.yaml").err).contains("belt volume move rows");
            cluster.belt("up --accept-risk data-loss both.yaml");
            assertThat(cluster.api().volumes().claims().getFirst().hostname())
                    .isIn(cluster.managers());

            write(cluster, "both.yaml", file.replace("EXTRA", "labels: {belt.claims: ''}"));
            cluster.belt("up both.yaml");
            assertThat(cluster.api().volumes().claims())
                    .extracting(ClaimSummary::volume)
                    .containsExactly("shop_data");
            clear(cluster);
        });
    }
}
