package belt.agent.usage;

import belt.agent.exec.ExecExecutor;
import belt.agent.task.RunningTask;
import belt.linux.CgroupLayout;
import belt.linux.MountTable;
import java.nio.file.Path;
import java.util.Optional;

/// Reads the counters of a task. May block on files of the kernel.
public interface TaskMeter {
    /// Empty if they cannot be read.
    Optional<CgroupUsage> read(RunningTask task);

    /// From the control groups of this host.
    static TaskMeter ofHost() {
        CgroupLayout layout = CgroupLayout.detect(MountTable.own());
        return task -> {
            String id = task.container().containerId();
            return id.startsWith("exec-")
                    ? CgroupUsage.ofGroup(layout, ExecExecutor.GROUP + task.id().value())
                    : CgroupUsage.ofProcess(
                            layout, Path.of("/proc", Long.toString(task.container().pid())), id);
        };
    }
}
