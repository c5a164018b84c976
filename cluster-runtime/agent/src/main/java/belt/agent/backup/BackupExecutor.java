package belt.agent.backup;

import belt.agent.exec.ExecExecutor;
import belt.agent.task.Controller;
import belt.agent.task.Executor;
import belt.agent.task.TaskWork;
import belt.agent.volume.EngineVolumes;
import belt.model.TaskId;
import belt.model.backup.BackupJobMigration;
import belt.model.backup.RepositoryRequest;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Runs backup jobs inside beltd, whatever command their spec has, and passes all other processes on.
public final class BackupExecutor implements Executor, AutoCloseable {
    private final ExecExecutor processes;
    private final BackupHost host;
    private final Set<BackupController> running = ConcurrentHashMap.newKeySet();

    /// @param directory holds a directory for each task
    public BackupExecutor(
            ExecExecutor processes,
            Path directory,
            Path engineSocket,
            EngineVolumes volumes,
            BackupSession session,
            PauseLocks pauses,
            InstantSource clock) {
        this.processes = processes;
        this.host =
                new BackupHost(
                        directory,
                        engineSocket,
                        volumes,
                        session,
                        clock,
                        new ConcurrentHashMap<>(),
                        pauses);
    }

    @Override
    public Controller controller(TaskWork work) {
        return RepositoryRequest.isJob(work.spec())
                        || BackupJobMigration.apply(work.spec()).backup().isPresent()
                ? new BackupController(new BackupTask(host, work), running)
                : processes.controller(work);
    }

    @Override
    public void sweep(Predicate<TaskId> held) throws InterruptedException {
        processes.sweep(held);
        for (String name :
                Objects.requireNonNullElse(host.directory().toFile().list(), new String[0])) {
            var task = new TaskId(name);
            if (!held.test(task)) {
                host.cleanUp(task);
                host.remove(task);
            }
        }
    }

    /// Interrupts the running jobs. They start over when beltd returns.
    @Override
    public void close() {
        running.forEach(BackupController::interrupt);
    }
}
