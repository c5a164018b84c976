package belt.agent.task;

/// The log of a task that is still on this node.
///
/// @param id identifies the log, which all tasks that have run in the same container share
/// @param ended whether the task has ended or is being removed
public record HeldLog(TaskWork work, String id, boolean ended, Controller controller) {}
