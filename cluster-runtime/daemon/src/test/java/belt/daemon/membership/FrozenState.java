package belt.daemon.membership;

import static belt.core.testkit.FrozenRelease.V0_1;
import static belt.core.testkit.FrozenRelease.V0_2;
import static belt.core.testkit.FrozenRelease.V0_3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import belt.core.json.JsonObject;
import belt.core.testkit.FrozenRelease;
import belt.model.Cluster;
import belt.model.Dialect;
import belt.model.FileKind;
import belt.model.ManagerPeer;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.OperatorCertificate;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.backup.BackupStatus;
import belt.model.setting.BackupSettings;
import belt.model.state.GroupPolicy;
import belt.model.state.HostCertificate;
import belt.model.state.MirrorPart;
import belt.model.state.OperationRecord;
import belt.model.state.ResourceTypes;
import belt.model.state.StackReleases;
import belt.pki.storage.DataKey;
import belt.spec.json.SpecCodec;
import belt.store.Store;
import belt.store.View;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;

/// Checks that a migrated store has everything that `dev/freeze` gave a release.
public final class FrozenState {
    private final FrozenRelease release;
    private final List<JsonObject> reported;

    /// @param unpacked see {@link FrozenRelease#unpack}
    public FrozenState(FrozenRelease release, Path unpacked) throws IOException {
        this.release = release;
        this.reported = JsonObject.parseList(Files.readAllBytes(unpacked.resolve("services.json")));
    }

    /// Restores the state of a backup as a new manager does, and checks it.
    public void assertRestoredFrom(byte[] backup, Instant now) throws IOException {
        var raw = new Store();
        raw.load(new ByteArrayInputStream(backup));
        NodeDescription machine = raw.read(view -> node(view, "manager1").description());
        var peer = new ManagerPeer("10.0.0.1:2378", "10.0.0.1:2377", "10.0.0.1:2376");
        RestoredCluster restored =
                RestoredCluster.of(
                        backup, false, machine, "10.0.0.1", peer, InstantSource.fixed(now));

        assertIsIn(restored.content());
        assertThat(restored.identity().rootPem())
                .isEqualTo(raw.read(FrozenState::cluster).rootCertificate());
    }

    void assertIsIn(Store store) {
        store.read(view -> {
            assertNodes(view);
            assertServices(view);
            if (release.isAtLeast(V0_1)) {
                assertStack(view);
            }
            if (release.isAtLeast(V0_2)) {
                assertSettings(view);
                assertOwnState(view);
            }
            if (release.isAtLeast(V0_3)) {
                assertReleasesAndProject(view);
            }
            return view.version();
        });
    }

    private static void assertNodes(View view) {
        assertThat(view.nodes())
                .extracting(node -> node.description().hostname(), node -> node.spec().role())
                .containsExactlyInAnyOrder(
                        tuple("manager1", Role.MANAGER), tuple("worker1", Role.WORKER));
        assertThat(node(view, "worker1").spec().labels()).containsEntry("tier", "web");
    }

    private void assertServices(View view) {
        assertThat(view.services())
                .extracting(each -> each.spec().name())
                .containsExactlyInAnyOrderElementsOf(release.services());
        assertThat(reported).hasSameSizeAs(release.services());
        for (JsonObject told : reported) {
            ServiceSpec spec = SpecCodec.SERVICE.decode(told.object("Spec").members());
            Service stored = service(view, spec.name());
            assertThat(stored.id().toString()).isEqualTo(told.text("ID"));
            if (!spec.exec()) {
                assertThat(SpecCodec.SERVICE.flatten(stored.spec()))
                        .as(spec.name())
                        .containsAllEntriesOf(SpecCodec.SERVICE.flatten(spec));
            }
        }

        Service web = service(view, "web");
        assertThat(web.spec().env()).containsExactly("GREETING=hi");
        assertThat(web.spec().labels()).containsEntry("team", "a");
        assertThat(web.spec().labels().get("belt.yaml.applied"))
                .contains("\"env\":[\"GREETING\"]", "\"ports\":[\"8080:80/tcp\"]");
        assertThat(view.tasksOf(web.id()))
                .filteredOn(task -> task.state() == TaskState.RUNNING)
                .extracting(Task::nodeId)
                .hasSize(2)
                .containsOnly(node(view, "worker1").id());
    }

    private static void assertStack(View view) {
        ServiceSpec db = service(view, "shop_db").spec();
        assertThat(db.env()).containsExactly("EDITION=2");
        assertThat(db.dialect()).isEqualTo(Dialect.STACK);
        assertThat(content(view, FileKind.SECRET, "shop_password"))
                .isEqualTo(FrozenRelease.PASSWORD);
        assertThat(content(view, FileKind.CONFIG, "shop_settings")).isEqualTo("color = blue\n");
        assertThat(view.networkByName("shop_back").orElseThrow().subnets())
                .extracting(Network.Subnet::range)
                .containsExactly("10.9.0.0/24");
        assertThat(cluster(view).operators())
                .extracting(OperatorCertificate::name, OperatorCertificate::role)
                .contains(tuple("ada", "deploy"));
    }

    private static void assertSettings(View view) {
        assertThat(
                        service(view, "shop_db")
                                .spec()
                                .settings()
                                .routing()
                                .checked()
                                .orElseThrow()
                                .routes())
                .extracting(route -> route.host())
                .containsExactly("shop.test");
        assertThat(view.claim("shop_data").map(VolumeClaim::node))
                .contains(node(view, "worker1").id());
        assertThat(nextRun(view, "shop_report")).isEqualTo("2032-02-29T00:00:00Z");
        assertThat(nextRun(view, "shop_data-backup")).isEqualTo("2032-02-29T03:00:00Z");
        assertThat(
                        service(view, "shop_data-backup")
                                .spec()
                                .settings()
                                .backup()
                                .checked()
                                .orElseThrow())
                .extracting(
                        BackupSettings::volume, BackupSettings::repository, BackupSettings::keep)
                .containsExactly("shop_data", "/srv/backups", 3L);
    }

    private static void assertOwnState(View view) {
        assertThat(view.find(GroupPolicy.KIND, GroupPolicy.NAME).orElseThrow().groups())
                .extracting(group -> group.pattern(), group -> group.max())
                .containsExactly(tuple("pool[1:2]", 1));
        assertThat(view.resources(OperationRecord.KIND))
                .map(OperationRecord.KIND::decode)
                .anyMatch(each -> each.command().contains("node drain"));

        assertThat(view.resources(HostCertificate.KIND))
                .singleElement()
                .satisfies(each -> {
                    assertThat(HostCertificate.KIND.decode(each).host()).isEqualTo("shop.test");
                    assertThat(content(view, each)).contains("BEGIN CERTIFICATE", "PRIVATE KEY");
                });
        assertThat(view.resources(MirrorPart.KIND))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(content(view, each)).isNotEmpty());
        ResourceTypes.ALL.forEach(
                type -> assertThat(view.resources(type)).allSatisfy(type::decode));

        assertThat(cluster(view).spec().labels()).isEmpty();
        assertThat(view.files())
                .extracting(StoredFile::name)
                .filteredOn(name -> !name.startsWith("belt-proxy-"))
                .containsExactlyInAnyOrder(
                        "shop_password", "shop_settings", "shop_tls", "shop_tls-key");
    }

    private static void assertReleasesAndProject(View view) {
        StackReleases numbered = view.find(StackReleases.KIND, "shop").orElseThrow().numbered(true);
        assertThat(numbered.findPrevious().orElseThrow().number())
                .isPositive()
                .isEqualTo(numbered.log().current() - 1);
        assertThat(
                        view.find(StackReleases.KIND, "shop")
                                .orElseThrow()
                                .findPrevious()
                                .orElseThrow()
                                .specs())
                .filteredOn(spec -> spec.name().equals("shop_db"))
                .flatMap(ServiceSpec::env)
                .contains("EDITION=1");
        assertThat(view.find(StackReleases.KIND, "shop").orElseThrow().specs())
                .filteredOn(spec -> spec.name().equals("shop_data-backup"))
                .extracting(spec -> spec.backup().orElseThrow().repository())
                .containsOnly("/srv/backups");
        assertThat(view.find(BackupStatus.KIND, "shop_data").orElseThrow().lastGood()).isNotNull();
        assertThat(service(view, "blog_app").spec().dialect()).isEqualTo(Dialect.COMPOSE);
    }

    private static Instant nextRun(View view, String service) {
        return service(view, service)
                .spec()
                .settings()
                .schedule()
                .checked()
                .orElseThrow()
                .after(Instant.parse("2030-01-01T00:00:00Z"));
    }

    private static String content(View view, FileKind kind, String name) {
        StoredFile file = view.fileByName(kind, name).orElseThrow();
        return new String(
                key(view).open(file.sealed(), file.id()).toArray(), StandardCharsets.UTF_8);
    }

    private static String content(View view, StoredResource resource) {
        return new String(
                key(view).open(resource.sealed(), resource.secretId()).toArray(),
                StandardCharsets.ISO_8859_1);
    }

    private static DataKey key(View view) {
        return DataKey.of(cluster(view).dataKey());
    }

    private static Cluster cluster(View view) {
        return Objects.requireNonNull(view.cluster());
    }

    private static Service service(View view, String name) {
        return view.serviceByName(name).orElseThrow();
    }

    private static Node node(View view, String name) {
        return view.nodes().stream()
                .filter(node -> node.description().hostname().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
