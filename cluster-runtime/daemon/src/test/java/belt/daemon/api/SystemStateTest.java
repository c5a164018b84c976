package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.ChangePolicy;
import belt.client.ClusterClient;
import belt.client.Credentials;
import belt.client.ResourceClient;
import belt.client.SharedFile;
import belt.client.link.Patience;
import belt.client.link.Route;
import belt.core.Bytes;
import belt.core.Secret;
import belt.daemon.membership.ManagerRole;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.FileKind;
import belt.model.FileReference;
import belt.model.FileSpec;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.model.TypedResource;
import belt.model.deploy.DeploymentKind;
import belt.model.deploy.DeploymentPart;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.TimeLimit;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.preview.Background;
import belt.model.preview.ConfirmedDeployment;
import belt.model.route.ProxyLabels;
import belt.model.state.AcmeOrder;
import belt.model.state.AutoscalerCredentials;
import belt.model.state.GroupStatus;
import belt.model.state.MigrationMarker;
import belt.model.state.MirrorPart;
import belt.model.state.OperationRecord;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.pki.Operator;
import belt.pki.OperatorCa;
import belt.pki.OperatorRole;
import belt.pki.Pem;
import belt.store.Action;
import belt.store.SystemState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// belt's own state through the API of real managers.
class SystemStateTest {
    private static final Secret TOKEN = Secret.of("TOKEN=hidden\n");
    private static final String CREDENTIALS = AutoscalerCredentials.nameFor(TOKEN);
    private static final OperationRecord UPGRADE =
            new OperationRecord(
                    OperationRecord.State.RUNNING,
                    "ada",
                    "belt manager upgrade",
                    Instant.EPOCH,
                    Instant.EPOCH,
                    "");

    @AutoClose private final TestCluster cluster = TestCluster.builder().start();
    @TempDir private Path folder;

    private ClusterClient deployer(TestNode node) throws IOException {
        KeyPair keys = OperatorCa.newKeyPair();
        Files.writeString(folder.resolve("ca.pem"), cluster.operatorCa().rootPem());
        Files.writeString(folder.resolve("key.pem"), Pem.of(keys.getPrivate()).reveal());
        Files.writeString(
                folder.resolve("cert.pem"),
                cluster.operatorCa()
                        .client(
                                keys.getPublic(),
                                new Operator("ci", OperatorRole.DEPLOY),
                                Duration.ofDays(1))
                        .pem());
        return ClusterClient.of(
                Credentials.read(folder),
                node.address(),
                cluster.apiPort(),
                Route.DIRECT,
                Patience.of(Duration.ofMinutes(1), Duration.ofMinutes(1)),
                ChangePolicy.allowedFor(""));
    }

    private static String storeCredentials(ClusterClient admin) {
        return admin.resources()
                .ensureSecret(
                        AutoscalerCredentials.KIND,
                        CREDENTIALS,
                        new AutoscalerCredentials(),
                        TOKEN);
    }

    private static ServiceSpec mounting(String service, String id) {
        return ServiceSpec.ofImage(service, "hello")
                .changeContainer(container ->
                        container.secrets(
                                List.of(
                                        new FileReference(
                                                id, CREDENTIALS, "accounts", "0", "0", 0400))));
    }

    @Test
    void onlyAdminsAndBeltsOwnServicesReachSecretState() throws IOException {
        TestNode leader = cluster.add();
        leader.init();
        ClusterClient admin = leader.api();
        String id = storeCredentials(admin);
        admin.services().create(mounting("belt-autoscale", id));
        assertThatThrownBy(() ->
                        admin.files()
                                .create(
                                        new FileSpec(
                                                FileKind.SECRET,
                                                "belt-autoscale-0123456789ab",
                                                Map.of(),
                                                "",
                                                Bytes.of(new byte[] {1}))))
                .hasMessageContaining("reserved for belt");
        assertThatThrownBy(() -> admin.services().create(mounting("mine", id)))
                .hasMessageContaining("reserved for belt");
        assertThatThrownBy(() -> admin.resources().remove(AutoscalerCredentials.KIND, CREDENTIALS))
                .hasMessageContaining("in use");

        for (TestNode node : List.of(leader, cluster.addManager())) {
            try (ClusterClient ci = deployer(node)) {
                Bytes data = Bytes.of(new byte[] {1});
                List<Runnable> requests =
                        List.of(
                                () ->
                                        ci.services()
                                                .change(
                                                        "belt-autoscale",
                                                        ServiceSpec::forceUpdated),
                                () ->
                                        ci.services()
                                                .rollback(ci.services().require("belt-autoscale")),
                                () -> ci.services().remove("belt-autoscale"),
                                () ->
                                        ci.services()
                                                .create(ServiceSpec.ofImage("Belt-Proxy", "hello")),
                                () ->
                                        ci.files()
                                                .create(
                                                        new FileSpec(
                                                                FileKind.SECRET,
                                                                "mine",
                                                                Map.of("belt.https", "certificate"),
                                                                "",
                                                                data)),
                                () ->
                                        ci.files()
                                                .create(
                                                        new FileSpec(
                                                                FileKind.CONFIG,
                                                                "belt-proxy-haproxy.cfg-0123456789ab",
                                                                Map.of(),
                                                                "",
                                                                data)),
                                () -> storeCredentials(ci),
                                () -> ci.resources().put(OperationRecord.KIND, "1", UPGRADE));
                assertThat(requests)
                        .allSatisfy(request ->
                                assertThatThrownBy(request::run)
                                        .hasMessageContaining("needs the role admin"));
                assertThat(ci.files().list(SharedFile.Kind.SECRET)).isEmpty();
            }
        }

        admin.services().remove("belt-autoscale");
        admin.resources().remove(AutoscalerCredentials.KIND, CREDENTIALS);
        assertThat(admin.files().list(SharedFile.Kind.SECRET)).isEmpty();
    }

    @Test
    void aNewLeaderMigratesBeforeItServesAndSoDoesARestore() {
        TestNode node = cluster.add();
        node.init();
        assertThat(cluster.store().read(SystemState::isMigrated)).isTrue();
        node.membership()
                .manager()
                .orElseThrow()
                .raft()
                .propose(
                        List.of(
                                new Action.RemoveResource(
                                        MigrationMarker.KIND.name(),
                                        MigrationMarker.NAME,
                                        Action.ANY_VERSION)))
                .join();
        node.api()
                .cluster()
                .setLabel(
                        "belt.op.1",
                        """
                        {"state":"running","who":"ada","command":"belt manager upgrade","began":"1970-01-01T00:00:00Z","seen":"1970-01-01T00:00:00Z"}\
                        """);
        TestNode restored = cluster.add();
        restored.api().cluster().restore(node.api().cluster().backup(), false);
        node.restart();

        for (TestNode each : List.of(node, restored)) {
            Await.until(
                    "a leader",
                    () -> each.membership().manager().flatMap(ManagerRole::leader).isPresent());
            assertThat(each.api().resources().find(OperationRecord.KIND, "1")).contains(UPGRADE);
            assertThat(each.api().cluster().inspect().labels()).isEmpty();
        }
    }

    @Test
    void concurrentChangesAreNotLostAndInvalidOnesAreRejected() {
        cluster.add().init();
        ResourceClient resources = cluster.api().resources();
        resources.change(
                GroupStatus.KIND,
                GroupStatus.NAME,
                seen -> {
                    if (seen.isEmpty()) {
                        resources.put(
                                GroupStatus.KIND,
                                GroupStatus.NAME,
                                GroupStatus.NONE.replacing(1, Instant.EPOCH));
                    }
                    return Optional.of(seen.orElse(GroupStatus.NONE).replacing(1, Instant.EPOCH));
                });
        assertThat(resources.find(GroupStatus.KIND, GroupStatus.NAME).orElseThrow().replaced())
                .hasSize(2);

        assertThatThrownBy(() -> resources.put(OperationRecord.KIND, "first", UPGRADE))
                .hasMessageContaining("invalid operation name");
        assertThatThrownBy(() -> resources.list(MirrorPart.KIND))
                .hasMessageContaining("not allowed");
    }

    @Test
    void aDeployerRetriesAnOrderByRemovingItsSecret() throws IOException {
        TestNode node = cluster.add();
        node.init();
        try (ClusterClient ci = deployer(node)) {
            ci.networks().create(NetworkSpec.overlay("front"));
            // No CA is contacted for a reserved name.
            ci.services()
                    .create(
                            ServiceSpec.ofImage("web", "hello")
                                    .withLabel("belt.route.1.host", "shop.test")
                                    .changeTask(task ->
                                            task.withNetworks(
                                                    List.of(
                                                            new NetworkAttachmentConfig(
                                                                    "front", List.of(),
                                                                    Map.of())))));
            TypedResource<AcmeOrder> first =
                    Await.until(
                                    "an order",
                                    () -> ci.resources().list(AcmeOrder.KIND),
                                    orders -> !orders.isEmpty())
                            .getFirst();

            ci.files().remove(SharedFile.Kind.SECRET, first.name());

            Await.until(
                    "a new order",
                    () ->
                            ci.resources().list(AcmeOrder.KIND).stream()
                                    .anyMatch(order -> !order.secretId().equals(first.secretId())));
        }
    }

    @Test
    void theDeployRoleStoresOnlySpecsThatServicesHave() throws IOException {
        cluster.add().init();
        try (ClusterClient ci = deployer(cluster.addManager())) {
            ci.services().create(ServiceSpec.ofImage("shop_web", "hello"));
            ServiceSpec web = ci.services().require("shop_web").spec();
            storeRelease(ci, web);
            assertThatThrownBy(() -> storeRelease(ci, web.withCommand(List.of("other"))))
                    .hasMessageContaining("needs the role admin");
            assertThatThrownBy(() -> storeRelease(ci, web.withRegistryAuth(TOKEN)))
                    .hasMessageContaining("registry credentials");
            assertThatThrownBy(() ->
                            ci.resources()
                                    .change(
                                            StackReleases.KIND,
                                            "shop",
                                            stored ->
                                                    stored.map(each -> each.withDeployment("d2"))))
                    .hasMessageContaining("this version of belt is too old");
        }
    }

    @Test
    void theRoleIsCheckedForEveryStepBeforeAnyRuns() throws IOException {
        cluster.add().init();
        try (ClusterClient ci = deployer(cluster.addManager())) {
            ServiceSpec web = ServiceSpec.ofImage("web", "hello");
            for (DeploymentStep step :
                    List.of(
                            new DeploymentStep.CreateService(
                                    web.withName("root")
                                            .changeContainer(
                                                    container -> container.privileged(true))),
                            new DeploymentStep.CreateService(web.withName(ProxyLabels.SERVICE)),
                            new DeploymentStep.StoreReleases(
                                    new StackReleases(
                                            List.of(Release.of(List.of(web))),
                                            "d1",
                                            true,
                                            List.of(),
                                            List.of(),
                                            List.of())),
                            new DeploymentStep.UndoAdoption())) {
                var request =
                        new DeploymentRequest(
                                "d1",
                                "shop",
                                DeploymentKind.DEPLOYMENT,
                                null,
                                List.of(),
                                List.of(new DeploymentStep.CreateService(web), step),
                                List.of(),
                                new TimeLimit(Duration.ofMinutes(1), false));

                assertThatThrownBy(() ->
                                ci.deployments()
                                        .submit(
                                                new ConfirmedDeployment(
                                                        request, Background.NONE, List.of())))
                        .hasMessageContaining("needs the role admin");
            }
            assertThat(ci.resources().list(DeploymentState.KIND)).isEmpty();
            assertThatThrownBy(() -> ci.resources().list(DeploymentPart.KIND))
                    .hasMessageContaining("not allowed");
        }
    }

    private static void storeRelease(ClusterClient client, ServiceSpec spec) {
        var release = Release.of(List.of(spec)).withReplacedBy("d1");
        client.resources()
                .put(
                        StackReleases.KIND,
                        "shop",
                        new StackReleases(
                                List.of(release), "d1", true, List.of(), List.of(), List.of()));
    }
}
