package belt.operations.applications.stack.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClaimSummary;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.json.JsonObject;
import belt.model.Meta;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.SnapshotCost;
import belt.model.TypedResource;
import belt.model.VolumeIdentity;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.state.DataSnapshot;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.operations.Summaries;
import belt.operations.applications.compose.InlineProject;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.ProjectContext;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.plan.ReleaseState;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.release.ReleasePlanning;
import belt.spec.json.SpecCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotPlannerTest implements SnapshotPlanner.Cluster {
    private static final String SHOP =
            """
            services:
              report: {image: "app:1", x-belt: {schedule: "0 3 * * *"}}
              db: {image: "postgres:17", volumes: ["data:/data", "wal:/wal"]}
              queue: {image: redis, volumes: ["queue:/data"]}
              mail: {image: mail, volumes: ["mail:/data"], networks: [other]}
              migrate: {image: "app:1", command: [up, "1"], depends_on: [db]}
              web:
                image: "web:1"
                volumes: ["uploads:/uploads"]
                depends_on: {migrate: {condition: service_completed_successfully}}
            volumes: {data: {}, wal: {}, queue: {}, mail: {}, uploads: {}}
            networks: {other: {}}
            """;
    private static final String MIGRATING = SHOP.replace("[up, \"1\"]", "[up, \"2\"]");
    private static final String UPGRADING = SHOP.replace("postgres:17", "postgres:18");
    private static final long MIB = 1 << 20;

    private final Map<String, SnapshotCost> costs = new HashMap<>();
    private final List<TypedResource<DataSnapshot>> snapshots = new ArrayList<>();
    private List<String> claimed =
            List.of("shop_data", "shop_wal", "shop_queue", "shop_mail", "shop_uploads");
    private NodeSummary node =
            Summaries.node("node1").features(List.of(NodeDescription.SNAPSHOTS)).build();
    private long freeBytes = 1000 * MIB;
    private int requests;

    @TempDir private Path folder;

    @Override
    public List<ClaimSummary> claims() {
        requests++;
        return claimed.stream()
                .map(each ->
                        new ClaimSummary(
                                each, 1, "node1", "node1", false, VolumeIdentity.create(), false))
                .toList();
    }

    @Override
    public List<NodeSummary> nodes() {
        return List.of(node);
    }

    @Override
    public List<SnapshotCost> costs(Collection<String> volumes) {
        return volumes.stream()
                .map(each ->
                        costs.getOrDefault(
                                each, new SnapshotCost(each, "", true, 100 * MIB, freeBytes)))
                .toList();
    }

    @Override
    public List<TypedResource<DataSnapshot>> snapshots(String stack) {
        return snapshots;
    }

    private StackSpec stack(String text) {
        return InlineProject.of("shop", folder, Map.of(), text);
    }

    /// The lines of a plan without details of services, and without what stays as it is.
    private List<String> plan(String before, String after, String... restarted) {
        List<ServiceSpec> deployed =
                before.isEmpty() ? List.of() : List.copyOf(stack(before).services().values());
        var live =
                new LiveStack(
                        List.of(),
                        List.of(),
                        deployed.stream()
                                .map(spec ->
                                        ServiceSummary.of(
                                                JsonObject.empty()
                                                        .put(spec.name(), "ID")
                                                        .put(
                                                                SpecCodec.SERVICE.encode(spec),
                                                                "Spec")))
                                .toList());
        StackSpec wanted =
                stack(after)
                        .mapServices(spec ->
                                List.of(restarted).contains(spec.name())
                                        ? spec.withRunState(spec.runState().start())
                                        : spec);
        var state =
                new ReleaseState(
                        StackReleases.NONE, Release.of(deployed), DeploymentRequest.Basis.NOTHING);
        StackPlan plan =
                new ReleasePlanning(wanted, state, List.of(), ProjectContext.NONE)
                        .addTo(StackPlan.compare(wanted, live, Leftovers.KEEP), List.of());
        return SnapshotPlanner.addTo(plan, this).planned().stream()
                .filter(each ->
                        !each.kind().equals("network")
                                && (each.changes() || !each.detail().isEmpty()))
                .map(each -> each.kind().equals("service") ? each.name() : each.line())
                .toList();
    }

    @Test
    void aMigrationAffectsWhatItCanReachButNotTheServicesThatWaitForIt() {
        assertThat(plan(SHOP, MIGRATING))
                .endsWith(
                        "+ snapshot shop_data, shop_wal, shop_queue  300MiB, before shop_migrate runs",
                        "shop_migrate");
    }

    @Test
    void oneSnapshotPrecedesTheFirstRiskyStepAndCoversTheLaterOnes() {
        assertThat(plan(SHOP, UPGRADING.replace("web:1", "web:2")))
                .startsWith(
                        "+ snapshot shop_data, shop_wal, shop_uploads  300MiB, before shop_db gets another image",
                        "shop_db")
                .filteredOn(line -> line.contains("snapshot"))
                .hasSize(1);
    }

    @Test
    void otherChangesAskTheClusterNothing() {
        assertThat(
                        plan(
                                SHOP,
                                SHOP.replace("image: redis", "image: redis, user: nobody"),
                                "shop_migrate"))
                .contains("shop_queue", "shop_migrate")
                .noneMatch(line -> line.contains("snapshot"));
        String reading = SHOP.replace("uploads:/uploads", "uploads:/uploads:ro");
        assertThat(plan(reading, reading.replace("web:1", "web:2"))).contains("shop_web");
        assertThat(requests).isZero();
    }

    @Test
    void newAndEmptyVolumesNeedNone() {
        claimed = List.of();
        assertThat(plan("", SHOP)).noneMatch(line -> line.contains("snapshot"));

        claimed = List.of("shop_data");
        costs.put("shop_data", new SnapshotCost("shop_data", "", false, 0, freeBytes));
        assertThat(plan(SHOP, UPGRADING)).containsExactly("shop_db");
    }

    @Test
    void theVolumesOfAServiceAreCopiedTogetherOrNotAtAllUnlessOneOptsOut() {
        costs.put("shop_wal", SnapshotCost.impossible("shop_wal", "it is too large"));

        assertThat(plan(SHOP, MIGRATING))
                .contains("+ snapshot shop_queue  100MiB, before shop_migrate runs")
                .anyMatch(line ->
                        line.startsWith(
                                "= volume shop_data, shop_wal  no snapshot: shop_wal: it is too large"));
        assertThat(plan(SHOP, UPGRADING.replace("wal: {}", "wal: {x-belt: {snapshot: false}}")))
                .containsExactly(
                        "+ snapshot shop_data  100MiB, before shop_db gets another image",
                        "shop_db");
    }

    @Test
    void aMountCanOptOut() {
        String anonymous =
                SHOP.replace(
                        "\"wal:/wal\"", "{type: volume, target: /wal, x-belt: {snapshot: true}}");
        claimed =
                List.copyOf(
                        new ServiceVolumes(
                                        Objects.requireNonNull(
                                                stack(anonymous).services().get("shop_db")))
                                .usedIn(1));
        String upgrading = anonymous.replace("postgres:17", "postgres:18");

        assertThat(plan(anonymous, upgrading).getFirst()).contains("_anonymous-", "shop_data");
        assertThat(
                        plan(anonymous, upgrading.replace("snapshot: true", "snapshot: false"))
                                .getFirst())
                .startsWith("+ snapshot shop_data  ");
    }

    @Test
    void thePlanSaysWhyANodeCannotTakeOne() {
        node = Summaries.node("node1").build();
        assertThat(plan(SHOP, UPGRADING))
                .containsExactly(
                        "shop_db",
                        "= volume shop_data, shop_wal  no snapshot: node node1 needs belt upgrade");

        node = Summaries.node("node1").state(NodeState.DOWN).build();
        assertThat(plan(SHOP, UPGRADING).getLast()).endsWith("node node1 is down");
    }

    @Test
    void halfOfTheFreeSpaceStaysAndSupersededSnapshotsCountAsFree() {
        freeBytes = 300 * MIB;
        assertThat(plan(SHOP, UPGRADING).getLast())
                .endsWith("200MiB is more than half of the 300MiB that are free on node1");

        var volume =
                new DataSnapshot.Volume(
                        "shop_data",
                        new NodeId("node1"),
                        "node1",
                        VolumeIdentity.create(),
                        100 * MIB,
                        "copy",
                        false);
        snapshots.add(
                new TypedResource<>(
                        "d1",
                        Meta.NEW,
                        new DataSnapshot(
                                "shop", 1, Instant.EPOCH, Duration.ZERO, List.of(volume), "d2"),
                        ""));
        assertThat(plan(SHOP, UPGRADING).getFirst()).startsWith("+ snapshot");
    }

    @Test
    void aScheduledJobGetsItsNewCodeAfterTheMigration() {
        assertThat(plan(SHOP, SHOP.replace("app:1", "app:2")))
                .endsWith(
                        "shop_migrate", "= wait  until shop_migrate has completed", "shop_report");

        String needed =
                SHOP.replace("depends_on: [db]", "depends_on: [db, report]")
                        .replace(
                                "x-belt: {schedule: \"0 3 * * *\"}",
                                "deploy: {mode: replicated-job, labels: {belt.schedule: \"0 3 * * *\"}}");
        assertThat(plan(needed, needed.replace("app:1", "app:2")))
                .containsSubsequence("shop_report", "shop_migrate");
    }
}
