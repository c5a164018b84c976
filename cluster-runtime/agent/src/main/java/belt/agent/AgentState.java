package belt.agent;

import belt.agent.journal.FileJournal;
import belt.agent.task.TaskJournal;
import belt.api.SessionMessage.ManagerAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The agent's state that survives a restart.
///
/// @param tasks the tasks' journal
/// @param managers the last known addresses of the managers
/// @param saveManagers stores these addresses; must not block
/// @param files holds secrets and configs of running tasks; null = tasks that need them cannot run
/// @param logs the directory for the logs of removed tasks; null = they are not retained
public record AgentState(
        TaskJournal tasks,
        List<ManagerAddress> managers,
        Consumer<List<ManagerAddress>> saveManagers,
        @Nullable Path files,
        @Nullable Path logs) {
    public AgentState {
        managers = List.copyOf(managers);
    }

    /// State kept in a file.
    ///
    /// @param known the managers that the daemon knows, for instance from joining; stored if the file has none. A
    ///     leader that reports the same list causes no further write
    /// @param files a folder for secrets and configs of tasks
    public static AgentState of(FileJournal journal, List<ManagerAddress> known, Path files) {
        List<ManagerAddress> managers = journal.managers();
        if (managers.isEmpty() && !known.isEmpty()) {
            managers = known;
            journal.managers(known);
        }
        return new AgentState(journal, managers, journal::managers, files, null);
    }

    public AgentState withLogs(Path directory) {
        return new AgentState(tasks, managers, saveManagers, files, directory);
    }

    /// State that is not persisted, for simulated nodes.
    public static AgentState forgetful(List<ManagerAddress> managers) {
        return new AgentState(TaskJournal.NONE, managers, _ -> {}, null, null);
    }
}
