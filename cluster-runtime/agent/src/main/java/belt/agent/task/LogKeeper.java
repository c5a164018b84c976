package belt.agent.task;

/// Keeps the logs of tasks that are removed from this node.
public interface LogKeeper {
    LogKeeper NONE = _ -> true;

    /// Called after the task has stopped and before its remains are removed.
    ///
    /// @return false if another attempt could keep more
    /// @throws belt.core.BeltException.Unreachable if the removal must wait
    boolean keep(HeldLog log) throws InterruptedException;

    /// Tasks may have been added or removed. Does not block.
    default void tasksChanged() {}
}
