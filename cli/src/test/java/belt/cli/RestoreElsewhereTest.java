package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.fake.ServedCluster;
import belt.client.ClaimSummary;
import belt.client.ServiceSummary;
import belt.core.codec.RecordCodec;
import belt.core.tar.TarOutput;
import belt.daemon.testkit.TestCluster;
import belt.http.server.Exchange;
import belt.model.ServiceSpec;
import belt.model.backup.BackupScope;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.SnapshotListing;
import belt.model.backup.SnapshotPage;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeSnapshot;
import belt.operations.applications.stack.plan.ReleaseState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `belt volume restore --to` against a real leader. The test plays the jobs that read the repository.
@Tag("slow")
class RestoreElsewhereTest {
    private static final String FILE =
            """
            services:
              db: {image: hello, volumes: ['data:/data', 'wal:/wal'], deploy: {update_config: {monitor: 1ms}}}
            x-saved: &saved {backup: {repository: /backups, password: key}}
            volumes: {data: {x-belt: *saved}, wal: {x-belt: *saved}}
            secrets: {key: {content: password}}
            """;

    @TempDir private Path folder;
    private ServedWorld world;
    private BeltRun run;
    private TestCluster nodes;

    /// The next job lists snapshots, and so ends by itself.
    private final AtomicBoolean lists = new AtomicBoolean();

    private final List<ServiceSpec> exportJobs = new CopyOnWriteArrayList<>();
    private volatile boolean truncates;

    @BeforeEach
    void begin() throws IOException {
        world =
                ServedWorld.in(
                        folder,
                        1,
                        ServedCluster.settings()
                                .apis(api ->
                                        exchange -> {
                                            if (!answer(exchange)) {
                                                api.answer(exchange);
                                            }
                                        }));
        run = world.run();
        run.env.put("BELT_TIMEOUT", "2m");
        nodes = world.served().nodes();
        nodes.tasks()
                .exit(
                        task ->
                                task.spec().name().startsWith("belt-restic")
                                        && lists.getAndSet(false),
                        0);
        nodes.tasks().exit(task -> task.spec().name().startsWith("belt-recover"), 1);
        Files.writeString(folder.resolve("compose.yaml"), FILE);
        belt(0, "stack deploy --resolve-image never shop");
        belt(0, "stack deploy --resolve-image never staging");
    }

    @AfterEach
    void end() {
        world.close();
    }

    private void belt(int exit, String line) {
        lists.set(true);
        run.belt(exit, line.split(" "));
    }

    private static VolumeSnapshot snapshot(String id, String volume) {
        return new VolumeSnapshot(
                id,
                Instant.EPOCH,
                volume,
                new BackupScope(volume.startsWith("far_") ? "elsewhere" : "here", ""),
                "set-of-" + volume,
                volume.substring(0, volume.indexOf('_')),
                volume,
                VolumeSnapshot.Pass.FINAL,
                1,
                1,
                true,
                false,
                null);
    }

    private boolean answer(Exchange exchange) throws IOException {
        if (exchange.path().endsWith("/resources/snapshot-page")) {
            var listing =
                    new SnapshotListing(
                            new BackupScope("here", ""),
                            List.of(
                                    snapshot("aaaa1111", "shop_data"),
                                    snapshot("bbbb2222", "shop_wal"),
                                    snapshot("cccc3333", "far_data")));
            String payload =
                    Base64.getEncoder()
                            .encodeToString(
                                    RecordCodec.of(SnapshotPage.class)
                                            .encode(new SnapshotPage(0, 1, listing)));
            exchange.send(
                    200,
                    "application/json",
                    """
                    [{"Name":"p","Version":1,"CreatedAt":"2026-05-04T10:00:00Z","UpdatedAt":"2026-05-04T10:00:00Z","Payload":"%s"}]
                    """
                            .formatted(payload)
                            .getBytes(StandardCharsets.UTF_8));
            return true;
        }
        if (exchange.path().startsWith("/belt/v1/snapshot-exports/")) {
            nodes.api().services().list().stream()
                    .map(ServiceSummary::spec)
                    .filter(RepositoryRequest::isJob)
                    .forEach(exportJobs::add);
            var tar = new TarOutput(exchange.stream(200, "application/x-tar"));
            tar.folder("data", 0700, Instant.EPOCH);
            tar.file("data/rows", "42".getBytes(StandardCharsets.UTF_8));
            if (!truncates) {
                tar.finish();
            }
            return true;
        }
        return false;
    }

    @Test
    void snapshotsGoToOtherVolumesAndToDirectories() throws IOException {
        List<ClaimSummary> claims = nodes.api().volumes().claims();
        badTargetsAreRefused();
        aCaptureIsNotSplit();
        theLeaderIsAskedForTheTargetsAlone();
        aDirectoryIsWrittenWholeOrNotAtAll();
        assertThat(exportJobs).isNotEmpty().allMatch(ReleaseState::isOneOff);
        onlyTheSourceMayBelongToAnotherEnvironment();
        assertThat(nodes.api().volumes().claims()).isEqualTo(claims);
        assertThat(nodes.api().services().list())
                .noneMatch(each -> RepositoryRequest.isJob(each.spec()));
    }

    private void badTargetsAreRefused() {
        for (String line :
                List.of(
                        "shop_data --to shop_data",
                        "shop_data,shop_wal --to copy",
                        "shop_data --to a:b",
                        "shop_data --to staging_bind-host-etc",
                        "shop_data --to staging_bind-data-uploads",
                        "shop_data --to copy --allow-empty",
                        "shop_data --to ./",
                        "shop_data --to ./compose.yaml",
                        "shop_data --to ./missing/files")) {
            belt(2, "volume restore " + line);
        }
        belt(5, "volume restore far_data --to copy");
        belt(10, "volume restore -y shop_data --to staging_data");
        assertThat(run.err).contains("the data in staging_data is replaced", "data-loss");
    }

    private void aCaptureIsNotSplit() {
        belt(10, "volume restore -y --accept-risk data-loss shop_data --to staging_data");
        assertThat(run.err)
                .contains("belt volume restore shop_data,shop_wal --to staging_data,staging_wal");
        belt(10, "volume restore shop_wal --to ./files --snapshot bbbb");
        assertThat(run.err)
                .contains("belt volume restore shop_wal,shop_data --to ./files --snapshot bbbb");
        belt(1, "volume restore shop_data,far_data --to a,b");
        assertThat(run.err).contains("far_data was not captured together with shop_data");
        assertThat(nodes.api().resources().list(VolumeHandover.KIND)).isEmpty();
    }

    private void theLeaderIsAskedForTheTargetsAlone() {
        belt(0, "volume restore --plan shop_data,shop_wal --to staging_data,copy");
        assertThat(run.out)
                .containsPattern("~ volume staging_data .* of shop_data.*staging_db stopped")
                .containsPattern("\\+ volume copy .* of shop_wal")
                .doesNotContain("shop_db");

        String restore = "volume restore -y --accept-risk data-loss ";
        belt(1, restore + "shop_data,shop_wal --to staging_data,copy");
        assertThat(run.err).contains("staging_wal belongs to the same task", "was not fetched");
        belt(1, restore + "far_data --to staging_wal");
        assertThat(nodes.api().resources().list(VolumeHandover.KIND))
                .flatExtracting(each -> each.value().parts())
                .extracting(part ->
                        String.join(
                                " ",
                                Objects.requireNonNull(part.snapshot()).volume(),
                                part.job(),
                                part.volume(),
                                part.stack()))
                .containsExactlyInAnyOrder(
                        "shop_data shop_data-backup staging_data staging",
                        "shop_wal shop_data-backup copy ",
                        "far_data staging_wal-backup staging_wal staging");
    }

    private void aDirectoryIsWrittenWholeOrNotAtAll() throws IOException {
        Path parent = Files.createDirectory(folder.resolve("out"));
        String restore = "volume restore --allow-inconsistent shop_data --to out/files";
        truncates = true;
        belt(1, restore);
        assertThat(run.err).contains("nothing was written");
        assertThat(parent).isEmptyDirectory();

        truncates = false;
        belt(0, restore);
        assertThat(run.err).contains("captured together with shop_wal");
        assertThat(parent.resolve("files/rows")).hasContent("42");
        belt(0, "history");
        assertThat(run.out)
                .contains("snapshot of shop_data requested for download")
                .doesNotContain("belt-restic");
    }

    private void onlyTheSourceMayBelongToAnotherEnvironment() throws IOException {
        Files.writeString(
                folder.resolve("belt.yaml"),
                """
                cluster: demo
                provider: fake
                machines: [{name: node1, role: manager}]
                project: .
                environments: {production: {project_name: shop}, staging: {project_name: staging}}
                """);
        belt(0, "-e staging volume snapshots shop_data");
        belt(0, "-e staging volume restore --plan shop_data --to staging_data");
        for (String line :
                List.of(
                        "shop_data",
                        "staging_data --to shop_data",
                        "staging_data,staging_wal --to copy,shop_new")) {
            belt(10, "-e staging volume restore --plan " + line);
            assertThat(run.err).contains("belongs to environment production");
        }
    }
}
