package belt.agent.task;

/// Keeps the logs of tasks that are removed from this node.
public interface LogKeeper {
    LogKeeper NONE = _ -> true;

    /// Called after the task has stopped and before its remains are removed. Takes a limited time.
    ///
    /// @return false if another attempt could keep more
    boolean keep(HeldLog log) throws InterruptedException;

    /// Tasks may have been added or removed. Does not block.
    default void tasksChanged() {}
}
