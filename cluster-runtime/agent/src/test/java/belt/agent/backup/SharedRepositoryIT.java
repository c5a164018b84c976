package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.codec.RecordCodec;
import belt.model.backup.VolumeSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Jobs of several clusters on one repository, in a directory and in S3, with the system's restic and a current one.
@Tag("full")
class SharedRepositoryIT {
    enum Setup {
        DIRECTORY,
        DIRECTORY_CURRENT,
        S3,
        S3_CURRENT
    }

    /// The repository's prefix as a request spells it. Each of the three characters must be encoded for the signature.
    private static final String PREFIX = "/shop%2Beu%40a%20b";

    private static SeaweedServer s3;

    @TempDir Path directory;
    private final String bucket = "/b" + RandomId.next();

    @BeforeAll
    static void startS3(@TempDir Path storage) throws Exception {
        assumeTrue(
                Files.exists(SeaweedServer.JUDGES.resolve("weed")),
                "needs SeaweedFS and restic: run dev/judges");
        s3 = SeaweedServer.start(storage);
    }

    @AfterAll
    static void stopS3() {
        if (s3 != null) {
            s3.close();
        }
    }

    private static boolean inS3(Setup setup) {
        return setup == Setup.S3 || setup == Setup.S3_CURRENT;
    }

    private DirectoryJob job(Setup setup) throws IOException {
        boolean current = setup == Setup.DIRECTORY_CURRENT || setup == Setup.S3_CURRENT;
        var job =
                new DirectoryJob(
                        directory,
                        inS3(setup)
                                ? "s3:" + s3.url() + bucket + "/shop+eu@a%20b"
                                : directory.resolve("repository").toString(),
                        Map.of(
                                "PATH",
                                (current ? SeaweedServer.JUDGES + ":" : "") + "/usr/bin:/bin",
                                "AWS_ACCESS_KEY_ID",
                                SeaweedServer.KEY,
                                "AWS_SECRET_ACCESS_KEY",
                                SeaweedServer.SECRET));
        job.write("data", job.scope.cluster());
        return job;
    }

    private static DirectoryJob large(DirectoryJob job) throws IOException {
        Files.write(job.data("data").resolve("archive"), new byte[(int) Capture.LIVE_PASS_BYTES]);
        return job;
    }

    @Test
    void aChunkThatIsPrunedBetweenThePauseAndTheUploadFailsOneBackup() throws Exception {
        DirectoryJob other = job(Setup.DIRECTORY_CURRENT);
        DirectoryJob job = large(job(Setup.DIRECTORY_CURRENT));
        var rows = new byte[1 << 20];
        new Random(2).nextBytes(rows);
        Files.write(other.data("data").resolve("rows"), rows);
        other.backUp();
        job.beforePause = () -> Files.write(job.data("data").resolve("rows"), rows);
        job.afterPause =
                () -> {
                    Files.writeString(other.data("data").resolve("rows"), "x".repeat(rows.length));
                    other.backUp();
                };

        assertThatThrownBy(job::backUp).hasMessageContaining("backing up data failed");
        assertThat(job.status.lastGood()).isNull();

        job.afterPause = () -> {};
        assertThat(job.restore(job.backUp()).resolve("rows")).hasBinaryContent(rows);
    }

    @ParameterizedTest
    @EnumSource
    void clustersCreateAndPruneOneRepositoryConcurrently(Setup setup) throws Exception {
        List<DirectoryJob> jobs = List.of(job(setup), large(job(setup)), large(job(setup)));
        try (var threads = Executors.newCachedThreadPool()) {
            for (Future<VolumeSnapshot> run :
                    jobs.stream()
                            .map(job ->
                                    threads.submit(() -> {
                                        job.backUp();
                                        return job.backUp();
                                    }))
                            .toList()) {
                run.get();
            }
        }
        for (DirectoryJob job : jobs) {
            assertThat(job.restore(Objects.requireNonNull(job.status.lastGood())).resolve("rows"))
                    .hasContent(job.scope.cluster());
        }
        Restic restic = jobs.getFirst().restic;
        assertThat(restic.run("list", "keys", "-q").out()).hasLineCount(1);
        restic.run("check", "--read-data").require("check");
    }

    @ParameterizedTest
    @EnumSource(names = {"DIRECTORY", "S3_CURRENT"})
    void anInterruptedCreationIsCompleted(Setup setup) throws Exception {
        DirectoryJob first = job(Setup.DIRECTORY);
        first.open();
        Path repository = directory.resolve("repository");
        Path key = files(repository.resolve("keys")).getFirst();
        if (inS3(setup)) {
            var seed =
                    new RepositoryOpener.Seed(
                            key.getFileName().toString(),
                            Bytes.of(Files.readAllBytes(key)),
                            Bytes.of(Files.readAllBytes(repository.resolve("config"))));
            s3.request("PUT", bucket, Path.of("/dev/null"));
            s3.request(
                    "PUT",
                    bucket + PREFIX + "/belt-seed",
                    Files.write(
                            directory.resolve("seed"),
                            RecordCodec.of(RepositoryOpener.Seed.class).encode(seed)));
            s3.request("PUT", bucket + PREFIX + "/keys/" + seed.keyName(), key);
        } else {
            Files.move(repository.resolve("config"), repository.resolve("keys/config"));
        }
        DirectoryJob second = job(setup);
        second.open();
        assertThat(second.status.repositoryId()).isEqualTo(first.status.repositoryId());
        if (inS3(setup)) {
            s3.request("DELETE", bucket + PREFIX + "/config", Path.of("/dev/null"));
        } else {
            Files.delete(repository.resolve("config"));
        }
        assertThatThrownBy(second::open).hasMessageContaining("is now missing");
        assertThatThrownBy(job(setup)::open).hasMessageContaining("has keys but no config");
    }

    @ParameterizedTest
    @EnumSource(names = {"DIRECTORY", "S3_CURRENT"})
    void aLockIsRemovedOnlyAfterItsTaskHasEnded(Setup setup) throws Exception {
        DirectoryJob job = job(setup);
        job.open();
        var builder =
                new ProcessBuilder(
                        "unshare",
                        "--uts",
                        "sh",
                        "-c",
                        "hostname other && exec restic --no-cache backup --stdin");
        builder.environment().clear();
        builder.environment().putAll(job.restic.programs().environment());
        Process other = builder.start();
        try {
            while (job.restic.run("list", "locks", "--no-lock", "-q").require("list").isBlank()) {
                assertThat(other.isAlive()).isTrue();
            }
            job.backUp();
            job.backUp();
            assertThat(job.status.pruneFailure()).isNotNull();
        } finally {
            other.toHandle().destroyForcibly();
            other.waitFor();
        }
        job.lockOwners.put("other", false);
        VolumeSnapshot last = job.backUp();
        assertThat(job.list().snapshots()).containsExactly(last);
        assertThat(job.status.pruneFailure()).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"DIRECTORY", "DIRECTORY_CURRENT"})
    void aSnapshotThatDependsOnLostDataIsNoSuccess(Setup setup) throws Exception {
        DirectoryJob job = job(setup);
        var rows = new byte[1 << 20];
        new Random(1).nextBytes(rows);
        Files.write(job.data("data").resolve("rows"), rows);
        VolumeSnapshot first = job.backUp();
        Files.delete(
                Collections.max(
                        files(directory.resolve("repository/data")),
                        Comparator.comparingLong(pack -> pack.toFile().length())));

        assertThatThrownBy(job::backUp).hasMessageContaining("repository contains errors");
        assertThat(Objects.requireNonNull(job.status.check()).damaged()).isTrue();
        assertThat(job.list().snapshots())
                .hasSize(2)
                .filteredOn(VolumeSnapshot::complete)
                .containsExactly(first);
    }

    @ParameterizedTest
    @EnumSource(names = {"DIRECTORY", "DIRECTORY_CURRENT"})
    void aSnapshotWithAnUnreadableFileIsNeverTheLatest(Setup setup) throws Exception {
        DirectoryJob job = job(setup);
        VolumeSnapshot good = job.backUp();
        String file = job.data("data").resolve("rows").toString();
        // Reading the unmapped address 0 of a process fails with EIO.
        job.restic
                .programs()
                .run("mount", "--bind", "/proc/" + ProcessHandle.current().pid() + "/mem", file)
                .require("mount");
        try {
            assertThatThrownBy(job::backUp).hasMessageContaining("Input/output error");
        } finally {
            job.restic.programs().run("umount", file);
        }
        assertThat(job.list().snapshots()).containsExactly(good);
    }

    @Test
    void sparseFilesStaySparse() throws Exception {
        DirectoryJob job = job(Setup.DIRECTORY_CURRENT);
        job.restic
                .programs()
                .run("truncate", "-s", "100M", job.data("data") + "/rows")
                .require("truncate");
        Path restored = job.restore(job.backUp()).resolve("rows");
        assertThat(restored).hasSize(100 << 20);
        assertThat(
                        Long.parseLong(
                                job.restic
                                        .programs()
                                        .run("stat", "-c", "%b", restored.toString())
                                        .out()
                                        .strip()))
                .isLessThan(20_000);
    }

    @Test
    void snapshotsOfOlderVersionsAreRestoredAndNeverExpire() throws Exception {
        DirectoryJob job = job(Setup.DIRECTORY);
        job.restic.run("init").require("init");
        job.restic
                .run(
                        job.data("data").resolve(".."),
                        List.of("backup", "--host", "belt", "--tag", "data", "_data"))
                .require("backup");
        VolumeSnapshot old = job.list().findLatest("data", "any").orElseThrow();
        job.write("data", "new");
        job.backUp();
        assertThat(job.restore(old).resolve("rows")).hasContent(job.scope.cluster());
    }

    @Test
    void aMissingOrReplacedRepositoryMustBeAccepted() throws Exception {
        DirectoryJob job = job(Setup.DIRECTORY);
        job.open();
        Files.move(directory.resolve("repository"), directory.resolve("unmounted"));
        assertThatThrownBy(job::open).hasMessageContaining("--new-repository data");
        assertThat(directory.resolve("repository")).doesNotExist();
        job(Setup.DIRECTORY).open();
        assertThatThrownBy(job::open).hasMessageContaining("was replaced");
        new RepositoryOpener(job.restic).open(job.plan(), true);
        job.open();
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
