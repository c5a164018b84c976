package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.testing.PrivateEngine;
import belt.agent.volume.EngineVolumes;
import belt.core.Deadline;
import belt.core.RandomId;
import belt.engine.ContainerState;
import belt.model.TaskId;
import belt.model.backup.BackupEvent;
import belt.model.backup.VolumeSnapshot;
import belt.model.setting.BackupSettings;
import belt.model.setting.DrillSettings;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class DockerWorkloadsIT {
    private static final Duration LONG = Duration.ofMinutes(2);

    @TempDir Path directory;
    private PrivateEngine engine;
    private DockerWorkloads workloads;

    @BeforeEach
    void startContainer() throws Exception {
        engine = PrivateEngine.start(Files.createTempDirectory("belt-engine"));
        // A drill, for which the directory is read-only, is healthy only if the socket is hidden.
        Path shared = Files.createDirectories(directory.resolve("shared/run"));
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(shared.resolve("mail.sock")));
        }
        engine.docker(
                "run",
                "-d",
                "--name=db",
                "-v",
                shared.getParent() + ":/shared",
                "--network=none",
                "-v",
                "data:/data",
                "-l",
                "com.docker.swarm.service.name=db",
                "--health-cmd=test ! -e /data/sick && { (: >/shared/probe) || test ! -S /shared/run/mail.sock; }",
                "--health-interval=500ms",
                "busybox:local",
                "sleep",
                "900");
        workloads =
                new DockerWorkloads(
                        new Programs(
                                directory,
                                Map.of(
                                        "PATH",
                                        "/usr/bin:/bin",
                                        "DOCKER_HOST",
                                        "unix://" + engine.socket()),
                                Deadline.in(Duration.ofMinutes(10)),
                                Clock.systemUTC()),
                        new EngineVolumes(engine.engine, Clock.systemUTC()),
                        new TaskId(RandomId.next()),
                        directory,
                        _ -> {},
                        new PauseLocks());
    }

    @AfterEach
    void stopEngine() throws Exception {
        if (engine != null) {
            engine.stop();
        }
    }

    private ContainerState state() throws InterruptedException {
        return engine.engine.find("db").orElseThrow();
    }

    private static void await(Deadline.Condition condition) throws InterruptedException {
        assertThat(Deadline.in(LONG).await(Duration.ofMillis(100), condition)).isTrue();
    }

    @Test
    void aPauseEndsByItselfAndIsNoFailedHealthCheck() throws Exception {
        try (var _ = workloads.pause(List.of("data"), LONG)) {
            assertThat(state().phase()).isEqualTo("paused");
            assertThat(state().unhealthy()).isFalse();
        }
        assertThat(state().phase()).isEqualTo("running");
        try (var _ = workloads.pause(List.of("data"), Duration.ofSeconds(1))) {
            await(() -> state().phase().equals("running"));
        }
        engine.docker("exec", "db", "sh", "-c", ": >/data/sick");
        await(() -> state().unhealthy());
    }

    @Test
    void aHookIsKilledWithItsChildrenAtItsTimeout() throws Exception {
        var settings =
                new BackupSettings(
                        "data",
                        "/backups",
                        0,
                        "db",
                        "trap '' TERM; (sleep 777 &); env -i /bin/sleep 777; true",
                        Duration.ofSeconds(3),
                        LONG,
                        LONG);
        assertThatThrownBy(() -> workloads.runHook(settings)).hasMessageContaining("timed out");
        await(() -> !engine.docker("top", "db").contains("sleep 777"));
        assertThat(state().phase()).isEqualTo("running");
    }

    @Test
    void aDrillChecksTheSnapshotAndNotTheLiveData() throws Exception {
        var job = new DirectoryJob(directory, directory + "/repository", Map.of());
        job.volumes.put("data", null);
        job.drill = new DrillSettings("@weekly", Duration.ofSeconds(5));
        Path sick = Files.createFile(job.data("data").resolve("sick"));
        drill(job, job.backUp());
        assertThat(job.status.drillFailure())
                .extracting(BackupEvent.Drilled::error)
                .asString()
                .contains("did not pass");

        Files.delete(sick);
        job.drill = new DrillSettings("@weekly", LONG);
        VolumeSnapshot good = job.backUp();
        drill(job, good);
        assertThat(job.status.drillFailure()).isNull();
        assertThat(job.status.findProof()).isPresent();
        drill(job, good);
        assertThat(job.log).containsOnlyOnce("restore drill passed");
        assertThat(engine.docker("ps", "-a")).doesNotContain("belt-drill");
    }

    private void drill(DirectoryJob job, VolumeSnapshot snapshot) throws Exception {
        var drill = new RestoreDrill(workloads, engine.socket());
        drill.runIfDue(job.restic, List.of(snapshot));
        drill.cleanUp();
    }
}
