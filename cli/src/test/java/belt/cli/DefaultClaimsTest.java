package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.ClaimSummary;
import belt.client.NodeSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.ClaimChange;
import belt.model.LocalVolume;
import belt.model.Mount;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.UpdateStatus;
import belt.model.VolumeIdentity;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import belt.model.preview.Preview;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.store.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Default claims from deployment to node removal, in a real cluster.
@Tag("full")
class DefaultClaimsTest {
    private static final String DB =
            "services: {db: {image: db, volumes: ['data:/data'], deploy: {QUICK}}}\nvolumes: {data: {%s}}";
    private static final String SHARED =
            """
            services:
              a: {image: a, volumes: ['data:/data'], deploy: {QUICK, placement: {constraints: [%s]}}}
              b: {image: b, volumes: ['data:/data'], depends_on: [a], deploy: {QUICK, placement: {constraints: [%s]}}}
            volumes: {data: {%s}}
            """;
    private static final String NODE_PATH = "shop_bind-host-srv__my_20media";

    @TempDir private Path folder;
    private ServedWorld world;
    private BeltRun run;
    private TestCluster nodes;

    @BeforeEach
    void begin() {
        world = ServedWorld.in(folder, 2);
        run = world.run();
        nodes = world.served().nodes();
    }

    @AfterEach
    void end() {
        world.close();
    }

    private void belt(int exit, String line) {
        run.belt(exit, line.split(" "));
    }

    private void deploy(int exit, String file, String options) throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                file.replace(
                        "QUICK", "update_config: {monitor: 1ms}, restart_policy: {delay: 1ms}"));
        belt(exit, "stack deploy --resolve-image never shop " + options);
    }

    private String holder() {
        return nodes.api().volumes().claims().getFirst().hostname();
    }

    private String nodeOf(String service) {
        return nodes.api()
                .nodes()
                .require(nodes.awaitRunning(service, 1).getFirst().nodeId())
                .hostname();
    }

    @Test
    void aClaimLastsUntilTheFileOptsOut() throws IOException {
        deploy(0, DB.formatted(""), "");
        String node = nodeOf("shop_db");
        assertThat(holder()).isEqualTo(node);
        deploy(0, DB.formatted(""), "");
        assertThat(run.out).contains("nothing to do");
        belt(0, "service update --plan --update-order start-first shop_db");
        assertThat(run.out).contains("stop-first instead of start-first");
        belt(2, "service update --label-add belt.claims.overlap=a/b shop_db");
        deploy(0, DB.formatted("x-belt: {claim: false}"), "");
        assertThat(nodes.api().volumes().claims()).isEmpty();
        deploy(0, DB.formatted(""), "");
        belt(0, "stack rm -y shop");
        assertThat(holder()).isEqualTo(node);
        deploy(0, DB.formatted("x-belt: {claim: false}"), "");
        assertThat(nodes.api().volumes().claims()).isEmpty();
    }

    @Test
    void aDefaultClaimLeavesItsDataOnlyIfTheRiskIsAccepted() throws IOException {
        deploy(0, DB.formatted(""), "");
        String first = holder();
        belt(10, "node drain -y " + first);
        assertThat(run.err).contains("belt node drain --move-volumes " + first, "data-loss");
        belt(0, "node update --availability drain " + first);
        Await.until(
                "the task waits",
                () -> {
                    belt(0, "why shop_db");
                    return run.out;
                },
                text -> text.contains("it is waiting for volume shop_data on " + first));
        belt(0, "node drain --accept-risk data-loss " + first);
        String second = nodeOf("shop_db");
        assertThat(holder()).isEqualTo(second).isNotEqualTo(first);

        belt(0, "node update --availability active " + first);
        String update = "service update -y --constraint-add node.hostname!=" + second + " shop_db";
        belt(10, update);
        assertThat(run.err).contains("belt volume move shop_data " + first);
        assertThat(holder()).isEqualTo(second);
        belt(0, update + " --accept-risk data-loss");
        assertThat(nodeOf("shop_db")).isEqualTo(first);

        deploy(0, DB.formatted("x-belt: {claim: true}"), "");
        belt(10, "node drain --accept-risk data-loss " + first);
        belt(
                10,
                "service update --accept-risk data-loss --constraint-add node.hostname!="
                        + first
                        + " shop_db");
        assertThat(holder()).isEqualTo(first);
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "ROLLBACK_PAUSED"})
    void anUpdateThatPausedEarlierDoesNotFailADrain(UpdateStatus.State state) throws IOException {
        deploy(0, DB.formatted(""), "");
        String first = holder();
        var paused = new UpdateStatus(state, Instant.now(), null, "update paused");
        var id = new ServiceId(nodes.api().services().require("shop_db").id());
        nodes.leader()
                .manager()
                .raft()
                .propose(List.of(new Action.SetUpdateStatus(id, paused)))
                .join();
        nodes.tasks()
                .slow(FakeTasks.Step.START, FakeTask.ofService("shop_db"), Duration.ofSeconds(2));

        belt(0, "node drain --accept-risk data-loss " + first);

        assertThat(nodeOf("shop_db")).isNotEqualTo(first);
    }

    @Test
    void aDrainSucceedsWhileAnotherReplicaKeepsThePreviousVersion() throws IOException {
        String file =
                """
                services: {db: {image: 'db:%d', volumes: ['data:/data'], deploy: {QUICK, replicas: 2}}}
                volumes: {data: {name: 'data-{{.Task.Slot}}'}}
                """;
        deploy(0, file.formatted(1), "");
        FakeTasks.Rule failure =
                nodes.tasks()
                        .fail(
                                FakeTasks.Step.START,
                                task -> task.spec().image().equals("db:2"),
                                "no space");
        deploy(1, file.formatted(2), "");
        failure.lift();
        nodes.awaitRunning("shop_db", 2);
        String updated =
                Stream.of("node1", "node2")
                        .filter(node ->
                                nodes.tasks().running().stream()
                                        .filter(FakeTask.onNode(node))
                                        .anyMatch(task -> task.spec().image().equals("db:2")))
                        .findFirst()
                        .orElseThrow();

        belt(0, "node drain --accept-risk data-loss " + updated);

        assertThat(run.err).contains("paused");
        assertThat(nodes.tasks().running())
                .noneMatch(FakeTask.onNode(updated))
                .map(task -> task.spec().image())
                .containsExactlyInAnyOrder("db:1", "db:2");
    }

    /// Deploys a Compose service with a volume and a node path, and returns the other node.
    private String deployWithNodePath(String volumeSettings) throws IOException {
        Files.writeString(folder.resolve("key"), "password");
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                name: shop
                services: {db: {image: db, volumes: ['data:/data', '/srv/my media/:/media']}}
                volumes: {data: {x-belt: {%s}}}
                secrets: {key: {file: key}}
                """
                        .formatted(volumeSettings));
        belt(0, "compose up -d");
        String holder = nodeOf("shop_db");
        return nodes.api().nodes().list().stream()
                .map(NodeSummary::hostname)
                .filter(name -> !name.equals(holder))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void noPlanOffersToCopyANodePath() throws IOException {
        String other = deployWithNodePath("backup: {repository: /backups, password: key}");
        String first = holder();

        for (String line :
                List.of(
                        "volume move shop_data " + other,
                        "volume move " + NODE_PATH + " " + other,
                        "volume restore shop_data " + other,
                        "node drain --move-volumes " + first)) {
            belt(10, line + " --plan");
            assertThat(run.out).as(line).isEmpty();
            assertThat(run.err)
                    .as(line)
                    .contains(
                            "volume.cannot-move", "belt volume restore " + NODE_PATH + " " + other);
        }
    }

    @Test
    void anOutdatedNodeNeitherSendsNorRestoresAVolume() throws IOException {
        Files.writeString(folder.resolve("key"), "password");
        String backup = "x-belt: {backup: {repository: /backups, password: key}}";
        deploy(0, DB.formatted(backup) + "\nsecrets: {key: {file: key}}", "");
        String old = nodeOf("shop_db");
        nodes.node(old).machine().features(List.of("files"));
        nodes.node(old).restart();
        nodes.awaitReady();
        Await.until(
                old + " is outdated",
                () -> nodes.api().nodes().require(old).description().outdated());

        belt(10, "volume move -y shop_data " + (old.equals("node1") ? "node2" : "node1"));
        assertThat(run.err).contains("swarm.outdated-node", "belt repair " + old);
        belt(10, "volume restore -y --accept-risk data-loss shop_data");
        assertThat(run.err).contains("older than 0.4.0");
        assertThat(holder()).isEqualTo(old);
    }

    @Test
    void plansKnowThatANodePathHasAClaim() throws IOException {
        String other = deployWithNodePath("");
        String first = holder();

        belt(10, "volume move -y --no-copy shop_data " + other);
        assertThat(run.err).contains(NODE_PATH).doesNotContain("without a claim");

        belt(0, "compose stop");
        for (ClaimSummary claim : nodes.api().volumes().claims()) {
            nodes.api()
                    .volumes()
                    .putClaims(
                            List.of(
                                    new ClaimChange(
                                            claim.volume(),
                                            claim.version(),
                                            new NodeId(nodes.api().nodes().require(other).id()),
                                            null,
                                            false)));
        }
        belt(0, "compose start");
        assertThat(nodeOf("shop_db")).isEqualTo(other);
        Relocation loss =
                Forecast.of(nodes.api())
                        .remove(List.of(nodes.api().nodes().require(first)))
                        .result();
        assertThat(loss.data())
                .filteredOn(each -> each.mount().type().equals("bind"))
                .extracting(Preview.Data::replaced)
                .containsExactly(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.role==manager", "node.role==worker"})
    void aSharedVolumeIsClaimedWhereALaterServiceCanRun(String constraint) throws IOException {
        deploy(0, SHARED.formatted("", constraint, ""), "");
        assertThat(nodeOf("shop_a")).isEqualTo(nodeOf("shop_b"));
        deploy(
                10,
                SHARED.formatted("", constraint.replace("==", "!="), ""),
                "--accept-risk data-loss");
        assertThat(run.err).contains("service shop_b could not run", "belt volume move shop_data");
    }

    @Test
    void aLateClaimWithTwoCopiesChangesNothing() throws IOException {
        deploy(0, SHARED.formatted("node.role==manager", "node.role==worker", ""), "");
        assertThat(run.err).contains("no single node can run shop_a, shop_b");
        ServiceSpec before = nodes.api().services().require("shop_a").spec();
        for (String options : List.of("--plan", "")) {
            deploy(10, SHARED.formatted("", "", "x-belt: {claim: true}"), options);
            assertThat(run.err)
                    .contains(
                            nodeOf("shop_a"),
                            nodeOf("shop_b"),
                            "belt volume move --no-copy shop_data NODE");
        }
        belt(10, "service update --label-add belt.claims=shop_data shop_a");
        assertThat(nodes.api().services().require("shop_a").spec()).isEqualTo(before);
        assertThat(nodes.api().volumes().claims()).isEmpty();
    }

    @Test
    void aClaimIsReassignedOnlyAfterItsServiceIsUpdated() throws IOException {
        String file = SHARED.formatted("node.role==worker", "node.role==worker", "");
        deploy(0, file, "");
        String first = holder();
        String moved = file.replace("worker", "manager");
        deploy(
                2,
                moved.replace("QUICK", "QUICK, labels: {belt.claims.overlap: a/b}"),
                "--accept-risk data-loss");
        assertThat(holder()).isEqualTo(first);
        deploy(0, moved, "--accept-risk data-loss");
        assertThat(nodeOf("shop_b")).isEqualTo(holder()).isNotEqualTo(first);
    }

    @Test
    void anOutdatedClaimIsNotGivenUpWhileAnotherNodeHasTheData() {
        TestNode lost = nodes.addWorker();
        VolumeIdentity claimed = VolumeIdentity.create();
        joinHolder(new LocalVolume("data", false, claimed.nextCopy(), false));
        nodes.api()
                .volumes()
                .putClaims(
                        List.of(new ClaimChange("data", 0, new NodeId(lost.id()), claimed, false)));
        belt(
                0,
                "service create -d --name db --label belt.claims=data --label belt.claims.default=data --mount source=data,target=/data db");
        belt(0, "node rm -y --force --accept-risk data-loss " + lost.name());
        assertThat(nodes.api().volumes().claims().getFirst().identity()).isEqualTo(claimed);
        belt(0, "why db");
        assertThat(run.out + run.err).contains("belt volume move --no-copy data holder");
    }

    @Test
    void theOnlyWriterOfAVolumeScalesUpOnlyIfItMayOverlap() throws IOException {
        deploy(0, DB.formatted(""), "");
        belt(10, "service scale --plan shop_db=2");
        belt(0, "service scale -d shop_db=0");
        belt(10, "service scale -d shop_db=2");
        assertThat(run.err).contains("several replicas of shop_db");
        deploy(0, DB.formatted("x-belt: {overlap: true}"), "");
        belt(0, "service scale -d shop_db=2");
    }

    @Test
    void theRefusalOfSeveralWritersOffersNoCommandThatCorruptsData() throws IOException {
        deploy(0, DB.formatted(""), "");
        belt(10, "service scale shop_db=2");
        assertThat(run.err)
                .contains("Keep one replica of a database")
                .doesNotContain("--label-add");
        belt(0, "service update --label-add belt.claims.overlap=shop_data --replicas 2 shop_db");
    }

    @Test
    void aRollbackCannotPutSeveralReplicasOnAClaim() throws IOException {
        deploy(
                0,
                DB.formatted("")
                        .replace(
                                "QUICK",
                                "QUICK, replicas: 2, placement: {constraints: [node.role==manager]}"),
                "");
        deploy(0, DB.formatted("x-belt: {claim: true}"), "");
        belt(10, "service update --rollback --plan shop_db");
        assertThatThrownBy(() ->
                        nodes.api().services().rollback(nodes.api().services().require("shop_db")))
                .hasMessageContaining("several replicas of shop_db");
    }

    @Test
    void aSingleServiceStaysWithItsDataUnlessItOptsOut() {
        belt(0, "service create -d --name rows --mount source=rows,target=/data db");
        belt(
                0,
                "service create -d --name cache --label belt.claims= --mount source=cache,target=/data db");
        belt(0, "service create -d --name many --replicas 2 --mount source=many,target=/data db");
        assertThat(nodes.api().services().list())
                .flatMap(each -> each.spec().claims().volumes())
                .containsExactly("rows");
        belt(10, "service scale -d rows=2");
    }

    @Test
    void aNewServiceCannotPutSeveralReplicasOnAClaim() throws IOException {
        deploy(0, DB.formatted(""), "");
        belt(0, "stack rm -y shop");
        deploy(10, DB.formatted("").replace("QUICK", "QUICK, replicas: 2"), "--plan");
        belt(
                10,
                "service create -d --name db --replicas 2 --mount source=shop_data,target=/data db");
        ServiceSpec spec =
                ServiceSpec.ofImage("db", "db")
                        .withReplicas(2)
                        .changeContainer(container ->
                                container.mounts(
                                        List.of(Mount.of("volume", "shop_data", "/data", false))));
        assertThatThrownBy(() -> nodes.api().services().create(spec))
                .hasMessageContaining("several replicas of db");
        // a volume that two services share, of which the one with several replicas is created first
        deploy(0, SHARED.formatted("", "", "").replaceFirst("QUICK", "QUICK, replicas: 2"), "");
    }

    @Test
    void aReplacedCopyIsOfferedOnlyWhileItsNodeHasIt() {
        AtomicReference<@Nullable NodeVolumes> disk =
                joinHolder(new LocalVolume("data", false, VolumeIdentity.create(), true));
        nodes.api()
                .volumes()
                .putClaims(
                        List.of(
                                new ClaimChange(
                                        "data", 0, new NodeId(nodes.leader().id()), null, true)));
        belt(0, "volume ls");
        assertThat(run.err).contains("holder keeps a replaced copy of data");
        belt(0, "volume move --no-copy --plan data holder");
        assertThat(run.err).contains("is outdated: another copy").doesNotContain("has no data");

        disk.set(new NodeVolumes(List.of(), List.of("data")));
        belt(0, "volume ls");
        assertThat(run.err).doesNotContain("replaced copy");
        belt(0, "volume move --no-copy --plan data holder");
        assertThat(run.err).contains("volume data has no data on holder", "--retained");
    }

    @Test
    void deletingAMachineNamesAllOfItsData() {
        joinHolder(
                "holder",
                new NodeVolumes(
                        List.of(
                                new LocalVolume("claimed", false, null, false),
                                new LocalVolume("data", false, VolumeIdentity.create(), true),
                                new LocalVolume("empty", true, null, false),
                                new LocalVolume("own", false, null, false)),
                        List.of("moved")));
        var holder = nodes.api().nodes().require("holder");
        nodes.api()
                .volumes()
                .putClaims(
                        List.of(
                                new ClaimChange(
                                        "claimed", 0, new NodeId(holder.id()), null, true)));

        Relocation deletion = Forecast.of(nodes.api()).delete(List.of(holder)).result();

        assertThat(deletion.findLoss())
                .contains(
                        "data is lost: volume claimed on holder, a replaced copy of volume data on holder,"
                                + " volume own on holder, a retained copy of volume moved on holder");
        assertThat(deletion.alternatives()).containsExactly("belt volume move claimed NODE");
        assertThat(Forecast.of(nodes.api()).remove(List.of(holder)).result().findLoss())
                .contains("data stays behind: volume claimed on holder");
    }

    @Test
    void aRestoreNamesTheVolumeThatItWouldReplaceOnItsTarget() throws IOException {
        deploy(
                0,
                """
                services: {db: {image: db, volumes: ['data:/data', 'log:/log'], deploy: {QUICK}}}
                volumes: {log: {}, data: {x-belt: {backup: {repository: /backups, password: key}}}}
                secrets: {key: {content: password}}
                """,
                "");
        joinHolder("other", new LocalVolume("shop_log", false, null, false));
        belt(10, "volume restore -y shop_data other");
        assertThat(run.err)
                .contains("other has a volume shop_log with other data, which is replaced");
    }

    @Test
    void aMoveWithoutACopyWarnsAboutOutdatedAndUncheckedData() {
        VolumeIdentity first = VolumeIdentity.create();
        joinHolder("older", new LocalVolume("data", false, first, false));
        AtomicReference<@Nullable NodeVolumes> newer =
                joinHolder("newer", new LocalVolume("data", false, first.nextCopy(), false));
        belt(0, "volume move --no-copy --plan data older");
        assertThat(run.err).contains("data on older is outdated: newer has reported a newer copy");
        belt(0, "volume move --no-copy --plan data newer");
        assertThat(run.err).doesNotContain("is outdated", "could not check");

        newer.set(new NodeVolumes(List.of(new LocalVolume("data", false, null, false)), List.of()));
        belt(0, "volume move --no-copy --plan data newer");
        assertThat(run.err).contains("no readable claim record, unlike the copy on older");

        newer.set(null);
        belt(0, "volume move --no-copy --plan data newer");
        assertThat(run.err).contains("could not check volume data on newer");
    }

    @Test
    void whyRecommendsTheClaimsOwnNodeIfItHasTheNewestCopy() throws IOException {
        VolumeIdentity claimed = VolumeIdentity.create();
        joinHolder("older", new LocalVolume("shop_data", false, claimed.nextCopy(), false));
        joinHolder(
                "newer", new LocalVolume("shop_data", false, claimed.nextCopy().nextCopy(), false));
        var node = new NodeId(nodes.api().nodes().require("newer").id());
        nodes.api()
                .volumes()
                .putClaims(List.of(new ClaimChange("shop_data", 0, node, claimed, false)));
        deploy(0, DB.formatted(""), "--detach");
        String explanation =
                Await.until(
                        "a copy is recommended",
                        () -> {
                            belt(0, "why shop_db");
                            return run.out;
                        },
                        out -> out.contains("--no-copy"));
        assertThat(explanation)
                .contains("--no-copy shop_data newer")
                .doesNotContain("shop_data older");
    }

    @Test
    void noCommandStartsATaskBesideAContainerOfDockerCompose() throws IOException {
        var disk = joinHolder(new LocalVolume("shop_data", false, VolumeIdentity.create(), false));
        NodeVolumes idle = Objects.requireNonNull(disk.get());
        NodeVolumes busy =
                idle.withWriters(
                        new VolumeWriters(
                                List.of(
                                        new VolumeWriter(
                                                "shop_data", "shop-db-1", false, "shop_db", "")),
                                List.of()));
        String problem = "container shop-db-1 on holder is writing to volume shop_data";
        disk.set(busy);
        deploy(10, DB.formatted(""), "--plan");
        belt(10, "compose -p shop up -d --pull never");
        assertThat(run.err).contains(problem);
        assertThat(nodes.api().services().list()).isEmpty();
        assertThat(nodes.api().volumes().claims()).isEmpty();

        disk.set(idle);
        deploy(0, DB.formatted(""), "");
        String task = nodes.awaitRunning("shop_db", 1).getFirst().id();
        disk.set(busy);
        deploy(0, DB.formatted(""), "");
        assertThat(run.err).contains(problem);
        deploy(10, DB.formatted("").replace("image: db", "image: next"), "");
        belt(10, "service update --force shop_db");
        belt(10, "compose -p shop restart");
        belt(10, "compose -p shop run -d --pull never db");
        belt(0, "service update -d --label-add team=a shop_db");
        assertThat(nodes.awaitRunning("shop_db", 1).getFirst().id()).isEqualTo(task);

        deploy(0, DB.formatted("x-belt: {overlap: true}").replace("image: db", "image: next"), "");
        assertThat(run.err).doesNotContain(problem);
        belt(0, "compose -p shop run -d --pull never db");
    }

    @Test
    void aClaimDoesNotMoveToAVolumeThatAContainerIsWriting() throws IOException {
        deploy(0, DB.formatted(""), "");
        String task = nodes.awaitRunning("shop_db", 1).getFirst().id();
        var disk = joinHolder(new LocalVolume("shop_data", false, null, false));
        disk.set(
                Objects.requireNonNull(disk.get())
                        .withWriters(
                                new VolumeWriters(
                                        List.of(
                                                new VolumeWriter(
                                                        "shop_data", "importer", false, "", "")),
                                        List.of())));
        belt(10, "volume move -y --no-copy --accept-risk data-loss shop_data holder");
        assertThat(run.err).contains("container importer on holder");
        assertThat(nodes.awaitRunning("shop_db", 1).getFirst().id()).isEqualTo(task);
    }

    private AtomicReference<@Nullable NodeVolumes> joinHolder(LocalVolume copy) {
        return joinHolder("holder", copy);
    }

    private AtomicReference<@Nullable NodeVolumes> joinHolder(String name, LocalVolume copy) {
        return joinHolder(name, new NodeVolumes(List.of(copy), List.of()));
    }

    private AtomicReference<@Nullable NodeVolumes> joinHolder(String name, NodeVolumes held) {
        TestNode holder = nodes.machine(name);
        var disk = new AtomicReference<@Nullable NodeVolumes>(held);
        holder.machine()
                .holding(() -> Objects.requireNonNull(disk.get(), "the disk is unreadable"));
        holder.start();
        holder.join(nodes.leader(), nodes.workerToken());
        Await.until(
                "the copy is reported",
                () -> nodes.api().volumes().reported(),
                reports -> reports.containsValue(held));
        return disk;
    }
}
