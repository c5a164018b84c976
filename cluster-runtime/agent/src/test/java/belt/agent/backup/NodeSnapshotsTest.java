package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.volume.EngineVolumes;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.engine.DockerEngine;
import belt.model.DiskOrder;
import belt.model.LocalVolume;
import belt.model.NodeId;
import belt.model.SnapshotCopy;
import belt.model.VolumeIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node's snapshots on a real disk. A script stands for the docker CLI and one container, which writes until it is paused.
class NodeSnapshotsTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final VolumeIdentity IDENTITY = VolumeIdentity.create();
    private static final DiskOrder ORDER =
            DiskOrder.snapshot(
                    "order",
                    new NodeId("n1"),
                    List.of(new DiskOrder.Part("data", IDENTITY, "copy1")));
    private static final String DOCKER =
            """
            #!/bin/sh
            cd "${0%/*}/.."
            case $1 in
            ps) echo db ;;
            container) echo '[{"Id":"db","Mounts":[{"Name":"data","RW":true,"Destination":"/data"}]}]' ;;
            pause) echo pause >>calls; echo last >volumes/data/_data/row ;;
            unpause) echo later >volumes/data/_data/row; echo unpause >>calls ;;
            esac
            """;

    private final PauseLocks locks = new PauseLocks();
    private final Semaphore finished = new Semaphore(0);

    @TempDir private Path folder;
    private ListingEngine engine;
    private EngineVolumes volumes;

    @BeforeEach
    void start() throws Exception {
        engine = new ListingEngine(folder);
        program("docker", DOCKER);
        program("sync", "#!/bin/sh\n");
        Files.writeString(engine.data.resolve("row"), "first\n");
        restart();
        volumes.identify("data", IDENTITY);
    }

    @AfterEach
    void stop() throws Exception {
        await(() -> isEmpty("runs"));
        engine.close();
    }

    private void program(String name, String text) throws IOException {
        Path file =
                Files.writeString(
                        Files.createDirectories(folder.resolve("bin")).resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private void replaceCp(String commands) throws IOException {
        program("cp", "#!/bin/sh\n[ \"$1\" != --version ] || exit 0\n" + commands + "\n");
    }

    private void restart() throws InterruptedException {
        var copier =
                PausingCopier.open(
                        folder.resolve("runs"),
                        Map.of("PATH", folder.resolve("bin") + ":/usr/bin:/bin"),
                        locks,
                        Clock.systemUTC());
        volumes = new EngineVolumes(DockerEngine.at(engine.socket), Clock.systemUTC(), copier);
        volumes.whenOrderFinishes(finished::release);
        keep("copy1");
    }

    private boolean keep(String... copies) throws InterruptedException {
        return volumes.keepSnapshots(new SnapshotCopy.Wanted("", List.of(copies)));
    }

    private boolean take() throws InterruptedException {
        var _ = volumes.carryOut(ORDER);
        awaitFinish();
        return volumes.carryOut(ORDER);
    }

    private void awaitFinish() throws InterruptedException {
        assertThat(finished.tryAcquire(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    private static void await(Deadline.Condition condition) throws InterruptedException {
        assertThat(Deadline.in(LONG).await(Duration.ofMillis(10), condition)).isTrue();
    }

    private boolean isEmpty(String directory) {
        return Objects.requireNonNullElse(folder.resolve(directory).toFile().list(), new String[0])
                        .length
                == 0;
    }

    @Test
    void aSnapshotShowsThePauseIsTakenOnceAndCanBecomeTheVolumeAgain() throws Exception {
        assertThat(volumes.snapshotCost("data"))
                .matches(cost -> cost.hasData() && cost.bytes() > 0 && cost.obstacle().isEmpty());
        assertThat(take()).isTrue();
        restart();
        assertThat(take()).isTrue();

        assertThat(folder.resolve("calls")).hasContent("pause\nunpause");
        assertThat(engine.data.resolve("row")).hasContent("later");
        assertThat(volumes.list().findSnapshot("copy1")).isPresent();
        assertThat(volumes.list().find("data").map(LocalVolume::identity)).contains(IDENTITY);
        assertThat(volumes.copies().getFirst().metadata().origin()).isEqualTo(IDENTITY);

        VolumeIdentity next = IDENTITY.nextCopy();
        volumes.staging().restage("data", "copy1", next);
        assertThat(keep()).as("a revert has staged it").isFalse();
        assertThat(volumes.activate("data", next)).isTrue();
        assertThat(engine.data.resolve("row")).hasContent("last");
        assertThat(volumes.list().snapshots()).isEmpty();
        assertThat(keep()).as("the replaced data is no snapshot").isFalse();
        assertThat(volumes.copies()).hasSize(1);
    }

    @Test
    void onlyTheClusterThatOrderedASnapshotDeletesIt() throws Exception {
        take();

        assertThat(keep("copy1")).isFalse();
        assertThat(volumes.keepSnapshots(new SnapshotCopy.Wanted("restored", List.of()))).isFalse();
        assertThat(keep()).isTrue();
        await(() -> isEmpty("belt-copies"));
    }

    @Test
    void aFailedCopyResumesTheContainerAndIsNotRepeated() throws Exception {
        replaceCp("echo 'cp: Input/output error' >&2; exit 1");

        assertThatThrownBy(this::take)
                .isInstanceOf(BeltException.OperationFailed.class)
                .hasMessageContaining("Input/output error");
        assertThatThrownBy(() -> volumes.carryOut(ORDER))
                .isInstanceOf(BeltException.OperationFailed.class);
        assertThat(folder.resolve("calls")).hasContent("pause\nunpause");
        await(() -> isEmpty("belt-copies"));
    }

    @Test
    void aWithdrawnOrderEndsThePauseAndLeavesNothing() throws Exception {
        replaceCp(": >" + folder.resolve("copying") + "; exec sleep 600");
        assertThat(volumes.carryOut(ORDER)).isFalse();
        await(() -> Files.exists(folder.resolve("copying")));

        keep();

        awaitFinish();
        assertThat(folder.resolve("calls")).hasContent("pause\nunpause");
        await(() -> isEmpty("belt-copies"));
    }

    @Test
    void itWaitsForThePauseOfABackup() throws Exception {
        locks.acquire(List.of("db"));
        assertThat(volumes.carryOut(ORDER)).isFalse();
        assertThat(finished.tryAcquire(300, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(folder.resolve("calls")).doesNotExist();

        locks.release(List.of("db"));

        awaitFinish();
        assertThat(volumes.carryOut(ORDER)).isTrue();
    }

    @Test
    void aRestartResumesWhatWasLeftPausedButNotDuringAnotherPause() throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("runs/run1")).resolve("paused"), "db\n");
        locks.acquire(List.of("db"));
        restart();
        assertThat(
                        Deadline.in(Duration.ofMillis(300))
                                .await(
                                        Duration.ofMillis(10),
                                        () -> Files.exists(folder.resolve("calls"))))
                .isFalse();

        locks.release(List.of("db"));

        await(() -> isEmpty("runs"));
        assertThat(folder.resolve("calls")).hasContent("unpause");
    }

    @Test
    void anObstacleThatThePlanHasMissedPausesNothing() throws Exception {
        program("cp", "#!/bin/sh\necho 'cp: unrecognized option' >&2; exit 1\n");

        assertThat(volumes.snapshotCost("data").obstacle()).contains("install coreutils");
        assertThatThrownBy(this::take).hasMessageContaining("install coreutils");
        assertThat(folder.resolve("calls")).doesNotExist();
    }

    @Test
    void anotherCopyOfTheVolumeIsRefused() throws Exception {
        volumes.identify("data", VolumeIdentity.create());

        assertThatThrownBy(this::take).hasMessageContaining("claimed copy");
        assertThat(folder.resolve("calls")).doesNotExist();
    }
}
