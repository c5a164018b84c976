package belt.agent.backup;

import belt.agent.exec.InternalTaskLog;
import belt.agent.volume.EngineVolumes;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.linux.Command;
import belt.model.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the backup tasks of a node share.
///
/// @param exclusions a lock for each {@link belt.model.backup.BackupPlan#exclusion}
record BackupHost(
        Path directory,
        Path engineSocket,
        EngineVolumes volumes,
        BackupSession session,
        InstantSource clock,
        Map<String, Semaphore> exclusions,
        PauseLocks pauses) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupHost.class);
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(5);

    Path directory(TaskId task) {
        return directory.resolve(task.value());
    }

    InternalTaskLog log(TaskId task) {
        return new InternalTaskLog(directory(task), clock);
    }

    Programs programs(TaskId task, Duration timeout) {
        return new Programs(
                directory(task).resolve("scratch"),
                environment(engineSocket),
                Deadline.in(timeout),
                clock);
    }

    static Map<String, String> environment(Path engineSocket) {
        var environment = new HashMap<>(System.getenv());
        environment.keySet().removeIf(name -> !name.matches("(?i)(https?|no)_proxy"));
        environment.putAll(
                Map.of(
                        "PATH",
                        ResticProgram.PATH,
                        "HOME",
                        "/root",
                        "DOCKER_HOST",
                        "unix://" + engineSocket));
        return environment;
    }

    DockerWorkloads workloads(TaskId task, Programs programs) {
        return new DockerWorkloads(
                programs, volumes, task, directory(task), log(task)::append, pauses);
    }

    /// Ends what a run has left behind, and deletes its temporary files.
    void cleanUp(TaskId task) throws InterruptedException {
        Programs programs = programs(task, CLEANUP_TIMEOUT);
        if (!Files.exists(programs.scratch())) {
            return;
        }
        try {
            workloads(task, programs).recover();
            new RestoreDrill(workloads(task, programs), engineSocket).cleanUp();
            delete(programs.scratch());
        } catch (IOException | BeltException e) {
            LOG.warn("cleanup of backup task {} failed: {}", task, e.getMessage());
        }
    }

    void remove(TaskId task) throws InterruptedException {
        delete(directory(task));
    }

    private static void delete(Path path) throws InterruptedException {
        Command.of("rm", "-rf", path.toString()).within(CLEANUP_TIMEOUT).output();
    }
}
