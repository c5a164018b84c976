package belt.control.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.FakeClock;
import belt.control.Specs;
import belt.core.Bytes;
import belt.core.StackLabel;
import belt.model.AdoptionRequest;
import belt.model.ClusterRestore;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.FileSpec;
import belt.model.NetworkSpec;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.deploy.AdoptionOrder;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentPart;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Expectation;
import belt.model.deploy.Expectation.Goal;
import belt.model.deploy.Failure;
import belt.model.deploy.request.DeploymentStep;
import belt.model.deploy.request.DeploymentStep.Await;
import belt.model.deploy.request.DeploymentStep.BeginAdoption;
import belt.model.deploy.request.DeploymentStep.CommitAdoption;
import belt.model.deploy.request.DeploymentStep.CreateFile;
import belt.model.deploy.request.DeploymentStep.CreateNetwork;
import belt.model.deploy.request.DeploymentStep.CreateService;
import belt.model.deploy.request.DeploymentStep.FinishAdoption;
import belt.model.deploy.request.DeploymentStep.FinishRelease;
import belt.model.deploy.request.DeploymentStep.OrderNode;
import belt.model.deploy.request.DeploymentStep.RemoveService;
import belt.model.deploy.request.DeploymentStep.ReplaceNetwork;
import belt.model.deploy.request.DeploymentStep.ReserveClaim;
import belt.model.deploy.request.DeploymentStep.StoreReleases;
import belt.model.deploy.request.DeploymentStep.UpdateService;
import belt.model.state.OpenAdoption;
import belt.model.state.StackReleases;
import belt.pki.ClusterCa;
import belt.store.Action;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// `-Dsimulation.count=N` runs more seeds.
class DeploymentsTest {
    private static final ClusterCa CA = ClusterCa.create(new FakeClock());
    private static final Map<String, String> SHOP = Map.of(StackLabel.NAME, "shop");
    private static final NetworkSpec NETWORK = NetworkSpec.overlay("net").withLabels(SHOP);

    private enum Change {
        UPDATE,
        CRASHING_DEPENDENCY,
        CRASHING_SERVICE,
        REFUSED_SERVICE,
        OTHER_NETWORK,
        REFUSED_NETWORK,
        ROLLBACK,
        ADOPTION,
        FAILING_ADOPTION
    }

    private final DeployingCluster shop = new DeployingCluster(CA);

    private static ServiceSpec service(String name, String image, int replicas) {
        ServiceSpec spec =
                Specs.withImage(Specs.replicated(name, replicas), image).withLabels(SHOP);
        return Specs.withSecrets(
                Specs.on(spec, "net"), new FileReference("", "key", "key", "0", "0", 0444));
    }

    private static ServiceSpec migration(String image) {
        return service("migrate", image, 1).withMode(new ServiceMode.ReplicatedJob(1, 1));
    }

    private static DeploymentStep await(String service, Goal goal) {
        return new Await(List.of(new Expectation(service, goal, true)), true);
    }

    private static DeploymentStep release(DeployingCluster shop) {
        return new StoreReleases(
                StackReleases.NONE.withDeployment(shop.nextId()).withFinished(false));
    }

    private static DeploymentStep secret(String name, int bytes) {
        return new CreateFile(
                new FileSpec(
                        FileKind.SECRET,
                        name,
                        SHOP,
                        "",
                        Bytes.of("s3cret".repeat(bytes / 6).getBytes(StandardCharsets.UTF_8))));
    }

    private static DeploymentStep update(DeployingCluster shop, ServiceSpec spec) {
        return new UpdateService(shop.find(spec.name()).orElseThrow().id(), spec);
    }

    private static List<DeploymentStep> creation(String webImage, int replicas) {
        return List.of(
                new CreateNetwork(NETWORK),
                secret("key", 60),
                new CreateService(service("db", "db:1", 1)),
                await("db", Goal.HEALTHY),
                new CreateService(migration("app:1")),
                await("migrate", Goal.COMPLETED),
                new CreateService(service("web", webImage, replicas)));
    }

    private static String deploy(
            DeployingCluster shop,
            DeploymentKind kind,
            List<DeploymentStep> steps,
            String... verified) {
        var all = new ArrayList<>(steps);
        all.addFirst(release(shop));
        all.add(new FinishRelease(shop.nextId()));
        return shop.submit(kind, all, Expectation.of(List.of(verified), Goal.CONVERGED, true));
    }

    private static List<DeploymentStep> adoption(
            DeployingCluster shop, String webImage, int replicas) {
        var steps = new ArrayList<DeploymentStep>();
        steps.add(new BeginAdoption(shop.node, List.of("web"), List.of("data")));
        steps.add(
                new OrderNode(
                        new AdoptionOrder.Prepare(
                                new AdoptionRequest(
                                        List.of(new AdoptionRequest.Stage(List.of("old"))),
                                        Map.of(),
                                        Map.of()))));
        steps.add(new ReserveClaim("data", shop.node, true));
        steps.add(release(shop));
        steps.add(new OrderNode(new AdoptionOrder.Stop()));
        steps.addAll(creation(webImage, replicas));
        steps.addAll(
                List.of(
                        await("web", Goal.CONVERGED),
                        new CommitAdoption(List.of("web")),
                        new FinishAdoption(),
                        new FinishRelease(shop.nextId())));
        return steps;
    }

    private static DeploymentStep replacement(DeployingCluster shop, NetworkSpec wanted) {
        String id = shop.cluster.store.read(view -> view.networkByName("net")).orElseThrow().id();
        return new ReplaceNetwork(
                id,
                NETWORK,
                NETWORK.withName("net-interim"),
                wanted,
                List.of(
                        new ReplaceNetwork.Group(List.of("web", "migrate")),
                        new ReplaceNetwork.Group(List.of("db"))));
    }

    private static String submit(DeployingCluster shop, Change change, int replicas) {
        if (change == Change.ADOPTION || change == Change.FAILING_ADOPTION) {
            return shop.submit(
                    DeploymentKind.DEPLOYMENT,
                    adoption(shop, change == Change.ADOPTION ? "app:1" : "broken", replicas),
                    List.of());
        }
        shop.finish(deploy(shop, DeploymentKind.DEPLOYMENT, creation("app:1", replicas), "web"));
        DeploymentStep web =
                update(
                        shop,
                        service(
                                "web",
                                change == Change.CRASHING_SERVICE ? "broken" : "app:2",
                                replicas));
        List<DeploymentStep> steps =
                switch (change) {
                    case CRASHING_DEPENDENCY ->
                            List.of(
                                    new CreateService(service("cache", "broken", 1)),
                                    await("cache", Goal.HEALTHY),
                                    web);
                    case REFUSED_SERVICE ->
                            List.of(
                                    new CreateNetwork(NETWORK.withName("back")),
                                    secret("other", 60),
                                    new ReserveClaim("data", shop.node, false),
                                    new CreateService(service("cache", "cache:1", 1)),
                                    new CreateService(
                                            Specs.on(service("mail", "mail:1", 1), "missing")));
                    case OTHER_NETWORK ->
                            List.of(
                                    replacement(shop, NETWORK.withLabels(Map.of("tier", "new"))),
                                    web);
                    case REFUSED_NETWORK ->
                            List.of(
                                    replacement(
                                            shop,
                                            NETWORK.withRanges(
                                                    List.of(
                                                            new NetworkSpec.Range(
                                                                    "127.8.0.0/24",
                                                                    "",
                                                                    "",
                                                                    Map.of())))),
                                    web);
                    case ROLLBACK ->
                            List.of(new RemoveService(shop.find("db").orElseThrow().id()), web);
                    default ->
                            List.of(
                                    secret("large", 400_000),
                                    secret("larger", 400_000),
                                    update(shop, migration("app:2")),
                                    await("migrate", Goal.COMPLETED),
                                    web);
                };
        return deploy(
                shop,
                change == Change.ROLLBACK ? DeploymentKind.ROLLBACK : DeploymentKind.DEPLOYMENT,
                steps,
                "web");
    }

    /// Everything that does not depend on IDs and times.
    private static List<String> portrait(DeployingCluster shop, DeploymentState end) {
        var lines =
                new ArrayList<>(
                        List.of(
                                end.phase()
                                        + " "
                                        + (end.failure() == null ? "" : end.failure().kind()),
                                "old containers " + shop.oldContainers));
        shop.cluster.store.read(view -> {
            for (Service each : view.services()) {
                List<String> networks =
                        each.spec().task().networks().stream()
                                .map(network ->
                                        view.network(network.target()).orElseThrow().spec().name())
                                .toList();
                lines.add(
                        "service %s %s %s stopped=%b run=%d restarts=%d"
                                .formatted(
                                        each.spec().name(),
                                        each.spec().image(),
                                        networks,
                                        each.spec().stopped(),
                                        each.jobIteration(),
                                        each.spec().runState().restarts()));
            }
            view.networks()
                    .forEach(each ->
                            lines.add(
                                    "network "
                                            + each.spec().name()
                                            + " "
                                            + new TreeMap<>(each.spec().labels()).keySet()));
            view.files().forEach(each -> lines.add("secret " + each.name()));
            view.claims().forEach(each -> lines.add("claim " + each.volume()));
            view.find(StackReleases.KIND, "shop")
                    .ifPresent(each ->
                            lines.add(
                                    "release "
                                            + each.deployment()
                                            + " finished="
                                            + each.finished()));
            view.resources(DeploymentPart.KIND).forEach(each -> lines.add("part " + each.name()));
            view.resources(OpenAdoption.KIND).forEach(_ -> lines.add("open adoption"));
            lines.add("history " + view.history().size());
            return lines;
        });
        return lines.stream().sorted().toList();
    }

    private static List<String> run(Change change, int replicas, @Nullable Random faults) {
        var shop = new DeployingCluster(CA);
        shop.cluster.crashingImages.add("broken");
        if (faults != null) {
            double rate = 0.05 + 0.4 * faults.nextDouble();
            shop.kills = () -> faults.nextDouble() < rate;
            shop.commitsAnyway = faults::nextBoolean;
        }
        return portrait(shop, shop.finish(submit(shop, change, replicas)));
    }

    @Test
    void killingTheLeaderAtAnyTransactionChangesNothing() {
        var undisturbed = new HashMap<String, List<String>>();
        for (int seed = 1; seed <= Integer.getInteger("simulation.count", 18); seed++) {
            var random = new Random(seed * 7919L);
            Change change = Change.values()[seed % Change.values().length];
            int replicas = 1 + random.nextInt(3);

            assertThat(run(change, replicas, random))
                    .as("seed %d: %s", seed, change)
                    .isEqualTo(
                            undisturbed.computeIfAbsent(
                                    change + " " + replicas, _ -> run(change, replicas, null)));
        }
    }

    @Test
    void aFailureLeavesWhatItsKindPromises() {
        assertThat(run(Change.UPDATE, 1, null))
                .contains("SUCCEEDED ", "release d2 finished=true", "secret larger")
                .noneMatch(line -> line.startsWith("part"));
        assertThat(run(Change.CRASHING_SERVICE, 1, null))
                .contains("release d2 finished=false")
                .anyMatch(line -> line.startsWith("FAILED"));
        assertThat(run(Change.CRASHING_DEPENDENCY, 1, null))
                .anyMatch(line -> line.startsWith("service cache"))
                .anyMatch(line -> line.startsWith("service web app:1"));
        assertThat(run(Change.REFUSED_SERVICE, 1, null))
                .contains("FAILED NOT_FOUND")
                .noneMatch(line -> line.matches(".*(back|other|data|cache).*"));
        assertThat(run(Change.REFUSED_NETWORK, 1, null))
                .contains("FAILED INVALID", "service db db:1 [net] stopped=false run=0 restarts=1")
                .noneMatch(line -> line.contains("interim"));
        assertThat(run(Change.ADOPTION, 1, null))
                .contains("SUCCEEDED ", "old containers removed", "claim data")
                .doesNotContain("open adoption");
        assertThat(run(Change.FAILING_ADOPTION, 1, null))
                .contains("FAILED DOES_NOT_RUN", "old containers running")
                .noneMatch(
                        line -> line.matches("(service|secret|claim|release|open|network net).*"));
    }

    private String startMigration() {
        shop.completesJobs = false;
        String id = deploy(shop, DeploymentKind.DEPLOYMENT, creation("app:1", 1));
        while (shop.find("migrate").isEmpty()) {
            assertThat(shop.state(id).hasEnded()).isFalse();
            shop.pass(Duration.ofSeconds(1));
        }
        return id;
    }

    @Test
    void aLaterDeploymentWaitsAndIsThenOutdated() {
        String first = startMigration();
        String second =
                deploy(
                        shop,
                        DeploymentKind.DEPLOYMENT,
                        List.of(new CreateService(service("web", "app:2", 1))));
        shop.pass(Duration.ofMinutes(1));
        shop.pass(Duration.ofMinutes(1));
        assertThat(shop.state(second).phase()).isEqualTo(DeploymentState.Phase.QUEUED);

        shop.completesJobs = true;

        assertThat(shop.finish(second).failure())
                .extracting(Failure::kind)
                .isEqualTo(Failure.Kind.OUTDATED);
        assertThat(shop.finish(first).failure()).isNull();
        assertThat(shop.find("web").orElseThrow().spec().image()).isEqualTo("app:1");
    }

    @Test
    void aMigrationMayOutlastTheTimeLimit() {
        String id = startMigration();
        shop.pass(Duration.ofHours(1));
        shop.pass(Duration.ofSeconds(1));

        shop.completesJobs = true;

        assertThat(shop.finish(id).failure()).isNull();
    }

    @Test
    void aCanceledDeploymentKeepsWhatItHasCreated() {
        String id = startMigration();

        assertThat(shop.ops().cancel(id, "bob")).isTrue();
        shop.completesJobs = true;

        assertThat(shop.finish(id).failure())
                .extracting(Failure::kind)
                .isEqualTo(Failure.Kind.CANCELED);
        assertThat(shop.find("migrate")).isPresent();
        assertThat(shop.find("web")).isEmpty();
        assertThat(shop.ops().cancel(id, "bob")).isFalse();
    }

    @Test
    void aRestoredClusterDoesNotContinue() {
        String id = startMigration();

        shop.cluster.propose(
                new Action.PutResource(
                        ClusterRestore.KIND.encode(
                                ClusterRestore.NAME, ClusterRestore.of(List.of(), true)),
                        0));
        shop.completesJobs = true;

        assertThat(shop.finish(id).failure())
                .extracting(Failure::kind)
                .isEqualTo(Failure.Kind.CANCELED);
        assertThat(shop.find("web")).isEmpty();
    }

    @Test
    void aRollbackEndsTheVerificationOfWhatItReverts() {
        String id = deploy(shop, DeploymentKind.DEPLOYMENT, creation("app:1", 1), "web");
        while (shop.state(id).phase() != DeploymentState.Phase.VERIFYING) {
            assertThat(shop.state(id).hasEnded()).isFalse();
            shop.pass(Duration.ofMillis(100));
        }

        String rollback =
                deploy(
                        shop,
                        DeploymentKind.ROLLBACK,
                        List.of(update(shop, service("web", "app:0", 1))));

        assertThat(shop.finish(rollback).failure()).isNull();
        assertThat(shop.finish(id).failure())
                .extracting(Failure::kind)
                .isEqualTo(Failure.Kind.CONCURRENT);
    }

    @Test
    void secretsAreNeverStoredInPlainText() throws IOException {
        deploy(shop, DeploymentKind.DEPLOYMENT, creation("app:1", 1));
        var snapshot = new ByteArrayOutputStream();

        shop.cluster.store.save(snapshot);

        assertThat(snapshot.toString(StandardCharsets.ISO_8859_1))
                .contains("belt deploy")
                .doesNotContain("s3cret");
    }

    @Test
    void recordsAreDeletedAfterAnHour() {
        shop.finish(deploy(shop, DeploymentKind.DEPLOYMENT, List.of(secret("key", 60))));

        shop.pass(Duration.ofMinutes(61));
        shop.pass(Duration.ofSeconds(1));

        assertThat(
                        shop.cluster.store.<Integer>read(
                                view -> view.resources(DeploymentState.KIND).size()))
                .isZero();
    }
}
