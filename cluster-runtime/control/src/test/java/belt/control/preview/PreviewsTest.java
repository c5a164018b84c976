package belt.control.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.image.ImagePlatforms;
import belt.control.ops.NetworkOps;
import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.model.Availability;
import belt.model.Dialect;
import belt.model.LocalVolume;
import belt.model.Membership;
import belt.model.Mount;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.Resources;
import belt.model.Role;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.TimeLimit;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.placement.Candidate;
import belt.model.placement.HostFacts;
import belt.model.placement.LocalMount;
import belt.model.preview.Background;
import belt.model.preview.ConfirmedDeployment;
import belt.model.preview.Finding;
import belt.model.preview.Preview;
import belt.model.preview.Preview.Cause;
import belt.model.preview.Proposal;
import belt.model.preview.Proposal.Fate;
import belt.model.preview.Proposal.Step;
import belt.pki.ClusterCa;
import belt.store.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PreviewsTest {
    private static final Duration RESTART = Duration.ofSeconds(30);
    private static final long MIB = 1 << 20;

    private final SteppedCluster cluster = new SteppedCluster();
    private final Previews previews =
            new Previews(
                    cluster.store,
                    cluster.clock,
                    new ImagePlatforms(_ -> Optional.empty()),
                    _ -> Map.of(),
                    Candidate::of);
    private final List<NodeId> nodes = new ArrayList<>();

    private void start(long... memoryMiB) {
        for (long each : memoryMiB) {
            nodes.add(
                    cluster.join(
                                    Specs.node(
                                            "node" + (nodes.size() + 1),
                                            Map.of(),
                                            Specs.resources(4, each)))
                            .id());
        }
        cluster.lead();
        cluster.settle();
    }

    private void found() {
        cluster.propose(new Action.PutCluster(Specs.cluster(ClusterCa.create(cluster.clock)), 0));
    }

    private ServiceId create(ServiceSpec spec) {
        ServiceId id = cluster.create(spec);
        cluster.pass(RESTART);
        return id;
    }

    private static ServiceSpec reserving(String name, long replicas, long memoryMiB) {
        return Specs.replicated(name, replicas)
                .changeTask(task ->
                        task.withReservations(Resources.NONE.withMemoryBytes(memoryMiB * MIB)));
    }

    private static ServiceSpec database() {
        return Specs.mounting("db", Map.of(ClaimLabel.NAME, "rows"), List.of("rows"));
    }

    private NodeId nodeOf(ServiceId service) {
        return Objects.requireNonNull(cluster.running(service).getFirst().nodeId());
    }

    private Preview preview(Step... steps) throws InterruptedException {
        return preview(placement(List.of(steps), false));
    }

    private Preview preview(Proposal proposal) throws InterruptedException {
        List<Object> before = state();
        Preview preview = previews.of(proposal, true);
        assertThat(state()).isEqualTo(before);
        return preview;
    }

    private static Proposal placement(List<Step> steps, boolean movesVolumes) {
        return new Proposal(
                steps,
                movesVolumes,
                false,
                Proposal.Intent.PLACEMENT,
                Background.NONE,
                false,
                false);
    }

    private static Proposal dryRun(List<DeploymentStep> steps, boolean provisional) {
        return new Proposal(
                List.of(new Step.Deploy("shop", null, steps)),
                false,
                false,
                Proposal.Intent.CHANGE,
                Background.NONE,
                true,
                provisional);
    }

    private List<Object> state() {
        return cluster.store.read(view ->
                List.of(
                        view.version(),
                        List.copyOf(view.tasks()),
                        List.copyOf(view.nodes()),
                        List.copyOf(view.claims())));
    }

    private long pending() {
        return cluster.store.read(
                view -> view.tasks().stream().filter(task -> task.number() == 0).count());
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("belt.seeds", 30));
    }

    /// The services reserve the same, because the order in which they get the remaining room is not defined.
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aDrainStrandsAsManyCompetingTasksAsItsPreview(int seed) throws InterruptedException {
        var random = new Random(seed);
        start(random.longs(random.nextInt(2, 6), 500, 3000).toArray());
        create(
                Specs.global("agent")
                        .changeTask(task ->
                                task.withReservations(Resources.NONE.withMemoryBytes(100 * MIB))));
        for (int i = random.nextInt(2, 5); i > 0; i--) {
            create(reserving("app" + i, random.nextInt(1, 5), 400));
        }
        create(Specs.replicated("plain", 7));
        long before = pending();

        Preview preview = preview(new Step.Evacuate(nodes.getFirst(), Fate.DRAINED));
        cluster.availability(nodes.getFirst(), Availability.DRAIN);
        cluster.pass(RESTART);

        assertThat(preview.stranded().stream().mapToLong(each -> each.tasks().size()).sum())
                .isEqualTo(pending() - before);
    }

    @Test
    void aMachineThatJoinsTakesWhatFitsBesideItsGlobalServices() throws InterruptedException {
        start(2000);
        create(
                Specs.global("agent")
                        .changeTask(task ->
                                task.withReservations(Resources.NONE.withMemoryBytes(300 * MIB))));
        create(reserving("app", 3, 400));
        var machine =
                new Step.Join(
                        "next",
                        Role.WORKER,
                        Map.of(),
                        HostFacts.expected(true, "", 0, 1200 * MIB, List.of()));

        Preview preview = preview(machine, new Step.Evacuate(nodes.getFirst(), Fate.REMOVED));

        assertThat(preview.stranded())
                .extracting(Preview.Stranded::tasks, Preview.Stranded::reason)
                .containsExactly(tuple(List.of("app.3"), "300 MiB of memory short"));
    }

    /// Only the scheduler knows that a claim cannot be made while its volume has several copies.
    @Test
    void aRuleOfTheSchedulerAloneStrandsATask() throws InterruptedException {
        start(1000, 1000, 1000);
        NodeId from = nodeOf(create(Specs.replicated("db", 1)));
        for (NodeId other : nodes.stream().filter(each -> !each.equals(from)).toList()) {
            var report =
                    new NodeVolumes(
                            List.of(new LocalVolume("rows", false, null, false)), List.of());
            cluster.propose(
                    new Action.PutResource(
                            NodeVolumes.KIND.encode(other.value(), report), Action.ANY_VERSION));
        }

        Preview preview =
                preview(
                        new Step.PutService(database(), Proposal.Write.UPDATE),
                        new Step.Evacuate(from, Fate.DRAINED));

        assertThat(preview.stranded())
                .singleElement()
                .satisfies(each ->
                        assertThat(each.reason())
                                .contains("volume rows has data on several nodes"));
    }

    @Test
    void aClaimHoldsItsTaskUnlessTheVolumeMoves() throws InterruptedException {
        start(1000, 1000);
        NodeId holder = nodeOf(create(database()));
        List<Step> drain = List.of(new Step.Evacuate(holder, Fate.DRAINED));

        Preview held = preview(placement(drain, false));
        assertThat(held.stranded())
                .extracting(Preview.Stranded::cause)
                .containsExactly(Cause.CLAIM);
        assertThat(held.data()).isEmpty();
        assertThat(preview(new Step.Evacuate(holder, Fate.RETURNS)).stranded())
                .extracting(Preview.Stranded::cause)
                .containsExactly(Cause.RETURN);
        assertThat(preview(placement(drain, true))).isEqualTo(Preview.NONE);
    }

    @Test
    void aSharedVolumeCanReturnToTheNodeThatItWasMovedFrom() throws InterruptedException {
        cluster.reportsContainers = true;
        start(1000, 1000);
        ServiceSpec shared = database().withLabel(ClaimLabel.OVERLAP, "rows");
        NodeId holder = nodeOf(create(shared));
        create(shared.withName("reader"));
        NodeId former = nodes.get(1 - nodes.indexOf(holder));
        cluster.propose(
                new Action.PutResource(
                        NodeVolumes.KIND.encode(
                                former.value(), new NodeVolumes(List.of(), List.of("rows"))),
                        Action.ANY_VERSION));

        assertThat(
                        preview(placement(List.of(new Step.Evacuate(holder, Fate.DRAINED)), true))
                                .stranded())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aDryRunCountsTheTasksThatThenStayPending(int seed) throws InterruptedException {
        var random = new Random(seed * 7919L);
        start(random.longs(3, 5, 20).map(each -> each * 100).toArray());
        create(reserving("other", 1, 300));
        ServiceId web = create(reserving("web", random.nextInt(1, 3), 200));
        ServiceSpec wanted = reserving("web", random.nextInt(1, 16), 100L * random.nextInt(2, 5));
        boolean recreates = random.nextBoolean();

        Preview preview =
                preview(
                        dryRun(
                                recreates
                                        ? List.of(
                                                new DeploymentStep.RemoveService(web),
                                                new DeploymentStep.CreateService(wanted))
                                        : List.of(new DeploymentStep.UpdateService(web, wanted)),
                                false));

        // A rolling update would stop at the first task that finds no node.
        cluster.remove(web);
        cluster.pass(RESTART);
        create(wanted);
        assertThat(
                        preview.findings().stream()
                                .map(each -> Long.valueOf(each.text().replaceFirst(" .*", ""))))
                .isEqualTo(pending() == 0 ? List.of() : List.of(pending()));
    }

    @Test
    void aSharedVolumeGoesToANodeThatSuitsAllOfItsServices() throws InterruptedException {
        start(500, 2000, 500);
        ServiceSpec reader = database().withName("reader").withLabel(ClaimLabel.OVERLAP, "rows");
        List<DeploymentStep> steps =
                List.of(
                        new DeploymentStep.PlaceClaim("rows"),
                        new DeploymentStep.CreateService(reader),
                        new DeploymentStep.CreateService(
                                reader.withName("large")
                                        .changeTask(task ->
                                                task.withReservations(
                                                        Resources.NONE.withMemoryBytes(
                                                                1000 * MIB)))));
        var request =
                new DeploymentRequest(
                        "d1",
                        "shop",
                        DeploymentKind.DEPLOYMENT,
                        null,
                        List.of(),
                        steps,
                        List.of(),
                        new TimeLimit(RESTART, false));
        var stored = new ArrayList<DeploymentStep>();

        assertThat(preview(dryRun(steps, false))).isEqualTo(Preview.NONE);
        previews.admit(
                new ConfirmedDeployment(request, Background.NONE, List.of()),
                each -> stored.addAll(each.steps()));

        assertThat(stored.getFirst())
                .isEqualTo(new DeploymentStep.ReserveClaim("rows", nodes.get(1), false));
    }

    @Test
    void onlyAClientThatMayDeployLearnsWhyASecretDoesNotSuitARoute() throws InterruptedException {
        start(1000);
        found();
        List<DeploymentStep> steps =
                List.of(
                        new DeploymentStep.CreateService(
                                Specs.replicated("web", 0)
                                        .withLabel("belt.route.1.host", "shop.test")
                                        .withLabel("belt.route.1.port", "80")
                                        .withLabel("belt.route.1.basic_auth", "users")
                                        .changeTask(task ->
                                                task.withNetworks(
                                                        List.of(
                                                                new NetworkAttachmentConfig(
                                                                        "front", List.of(),
                                                                        Map.of()))))));
        new NetworkOps(cluster.store, cluster.log).create(NetworkSpec.overlay("front"));

        assertThatThrownBy(() -> previews.of(dryRun(steps, false), true))
                .hasMessageContaining("cannot use the secret users");
        assertThat(previews.of(dryRun(steps, false), false)).isEqualTo(Preview.NONE);
        assertThat(previews.of(dryRun(steps, true), true)).isEqualTo(Preview.NONE);
    }

    @Test
    void aFullNetworkRefusesNoServiceOfTheDeploymentThatReplacesIt() throws InterruptedException {
        start(1000);
        found();
        NetworkSpec small =
                new NetworkSpec(
                        "front",
                        Map.of(),
                        NetworkSpec.OVERLAY,
                        Map.of(),
                        false,
                        false,
                        false,
                        false,
                        "default",
                        Map.of(),
                        List.of(new NetworkSpec.Range("10.9.0.0/29", "", "", Map.of())),
                        "");
        new NetworkOps(cluster.store, cluster.log).create(small);
        var steps = new ArrayList<DeploymentStep>();
        for (int i = 0; i < 10; i++) {
            steps.add(
                    new DeploymentStep.CreateService(
                            Specs.on(Specs.replicated("s" + i, 0), "front")));
        }
        assertThatThrownBy(() -> preview(dryRun(steps, false)))
                .hasMessageContaining("no free address");

        steps.addFirst(
                new DeploymentStep.ReplaceNetwork(
                        "front",
                        small,
                        NetworkSpec.overlay("interim"),
                        NetworkSpec.overlay("front"),
                        List.of()));

        assertThat(preview(dryRun(steps, false))).isEqualTo(Preview.NONE);
    }

    @Test
    void aProjectOf500ServicesIsJudgedAsAWhole() throws InterruptedException {
        start(2000, 2000, 2000);
        found();
        var steps = new ArrayList<DeploymentStep>();
        for (int i = 0; i < 500; i++) {
            String network = "front" + i / 50;
            if (i % 50 == 0) {
                steps.add(new DeploymentStep.CreateNetwork(NetworkSpec.overlay(network)));
            }
            steps.add(
                    new DeploymentStep.CreateService(
                            reserving("shop_s" + i, 1, 10)
                                    .withLabel(StackLabel.NAME, "shop")
                                    .withDialect(Dialect.COMPOSE)
                                    .withLabel("belt.route.1.host", "s" + i + ".test")
                                    .withLabel("belt.route.1.port", "80")
                                    .withLabel("belt.route.1.allow", "192.0.2." + i % 250)
                                    .changeTask(task ->
                                            task.withNetworks(
                                                    List.of(
                                                            new NetworkAttachmentConfig(
                                                                    network, List.of(),
                                                                    Map.of()))))));
        }

        assertThat(preview(dryRun(steps, false)).findings())
                .extracting(Finding::text)
                .hasSize(500)
                .allMatch(text -> text.contains("no cluster networking on 3 nodes"));
    }

    @Test
    void nodesThatTakeTurnsNeedRoomForOneAtATime() throws InterruptedException {
        start(1000, 1000, 1000);
        create(reserving("app", 4, 500));
        var inTurn = new ArrayList<Step>();
        nodes.forEach(node ->
                inTurn.addAll(List.of(new Step.Evacuate(node, Fate.RETURNS), new Step.Settle())));

        assertThat(preview(placement(inTurn, false))).isEqualTo(Preview.NONE);
        assertThat(
                        preview(
                                        new Step.Evacuate(nodes.get(0), Fate.RETURNS),
                                        new Step.Evacuate(nodes.get(1), Fate.RETURNS))
                                .stranded())
                .isNotEmpty();
    }

    @Test
    void aTaskThatFollowsAWaitingMemberOfItsGroupLeavesItsData() throws InterruptedException {
        start(500, 2000);
        UnaryOperator<ServiceSpec> sharing =
                spec ->
                        spec.withLabel(StackLabel.NAME, "shop")
                                .withDialect(Dialect.COMPOSE)
                                .changeContainer(container ->
                                        container.mounts(
                                                List.of(
                                                        Mount.of(
                                                                "bind",
                                                                "/srv/files",
                                                                "/files",
                                                                false))));
        cluster.availability(nodes.getLast(), Availability.PAUSE);
        create(sharing.apply(Specs.replicated("small", 1)));
        create(sharing.apply(reserving("large", 1, 1000)));
        cluster.availability(nodes.getLast(), Availability.ACTIVE);
        cluster.pass(RESTART);
        assertThat(pending()).isOne();

        assertThat(preview(new Step.Evacuate(nodes.getFirst(), Fate.DRAINED)).data())
                .containsExactly(
                        new Preview.Data(new LocalMount("bind", "/srv/files"), "small", "node1"));
    }

    @Test
    void nodesCountRightAfterAnElection() throws InterruptedException {
        start(1000, 1000);
        NodeId from = nodeOf(create(reserving("app", 1, 500)));
        cluster.stopLeading();

        assertThat(preview(new Step.Evacuate(from, Fate.DRAINED))).isEqualTo(Preview.NONE);
    }

    @Test
    void aNodeThatAwaitsApprovalTakesNoTasks() throws InterruptedException {
        start(1000);
        create(Specs.replicated("app", 1));
        cluster.propose(
                new Action.PutNode(Specs.node("pending").withMembership(Membership.PENDING), 0));

        assertThat(preview(new Step.Evacuate(nodes.getFirst(), Fate.DRAINED)).stranded())
                .hasSize(1);
    }

    @Test
    void stepsForWhatIsGoneHaveNoEffect() throws InterruptedException {
        start(1000);

        assertThat(
                        preview(
                                new Step.Evacuate(new NodeId("gone"), Fate.DELETED),
                                new Step.RemoveService("gone"),
                                new Step.ReleaseClaim("gone"),
                                new Step.RestoreVolume("gone")))
                .isEqualTo(Preview.NONE);
    }
}
