package belt.agent.logs;

import belt.agent.task.HeldLog;
import belt.agent.task.TaskTable;
import belt.api.LogMessage;
import belt.core.BeltException;
import belt.engine.LogQuery;
import belt.model.TaskId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Finds the logs on this node, whether their tasks are still here or they are in the archive.
public final class NodeLogs {
    /// @param terminal as {@link belt.agent.task.Controller#hasTerminal}
    /// @param last no line is later; {@link Instant#MAX} unless the log is in the archive
    record Log(
            TaskId task, long slot, boolean terminal, Instant last, TaskLogStream.Source source) {
        boolean isArchived() {
            return !last.equals(Instant.MAX);
        }
    }

    private final TaskTable tasks;
    private final @Nullable LogArchive archive;

    /// @param archive null on a node that retains no logs
    public NodeLogs(TaskTable tasks, @Nullable LogArchive archive) {
        this.tasks = tasks;
        this.archive = archive;
    }

    Optional<Log> find(TaskId task) {
        LogArchive kept = archive;
        return tasks.findLog(task)
                .map(this::held)
                .or(() ->
                        kept == null
                                ? Optional.empty()
                                : kept.findOf(task).map(log -> archived(kept, log)));
    }

    /// The logs of the tasks that the leader has deleted, each once, the newest first.
    List<Log> retained(LogMessage.Retained wanted, @Nullable Instant since) {
        Set<TaskId> except = Set.copyOf(wanted.except());
        // Tasks first: a log enters the archive before its task leaves the table.
        List<HeldLog> here = tasks.logsOf(wanted.service());
        var seen = new HashSet<String>();
        here.stream()
                .filter(log -> except.contains(log.work().id()))
                .forEach(log -> seen.add(log.id()));
        var logs = new ArrayList<Log>();
        for (HeldLog log : here) {
            if (log.ended() && seen.add(log.id())) {
                logs.add(held(log));
            }
        }
        if (archive != null) {
            for (ArchivedLog log : archive.list(wanted.service())) {
                if (!except.contains(log.task())
                        && log.overlaps(since, wanted.until())
                        && seen.add(log.id())) {
                    logs.add(archived(archive, log));
                }
            }
        }
        return logs;
    }

    /// The logs of the tasks that the leader still has, each once.
    List<Log> current(LogMessage.Retained wanted) {
        Set<TaskId> known = Set.copyOf(wanted.except());
        var seen = new HashSet<String>();
        var logs = new ArrayList<Log>();
        for (HeldLog log : tasks.logsOf(wanted.service())) {
            if (known.contains(log.work().id()) && seen.add(log.id())) {
                logs.add(held(log));
            }
        }
        return logs;
    }

    private static Log archived(LogArchive archive, ArchivedLog log) {
        return new Log(
                log.task(),
                log.slot(),
                false,
                log.last(),
                (query, sink) -> archive.read(log, query, sink));
    }

    private Log held(HeldLog log) {
        return new Log(
                log.work().id(),
                log.work().task().slot(),
                log.controller().hasTerminal(),
                Instant.MAX,
                (query, sink) -> read(log, query, sink));
    }

    /// The task may be removed at any moment, and its log is in the archive by then.
    private void read(HeldLog log, LogQuery query, LogQuery.Sink sink) throws InterruptedException {
        var begun = new AtomicBoolean();
        try {
            log.controller()
                    .logs(
                            query,
                            (stream, data) -> {
                                begun.set(true);
                                sink.line(stream, data);
                            });
        } catch (BeltException e) {
            if (begun.get() || !readArchived(log.id(), query, sink)) {
                throw e;
            }
            return;
        }
        if (!begun.get()) {
            readArchived(log.id(), query, sink);
        }
    }

    private boolean readArchived(String id, LogQuery query, LogQuery.Sink sink)
            throws InterruptedException {
        ArchivedLog log = archive == null ? null : archive.find(id).orElse(null);
        if (archive != null && log != null) {
            archive.read(log, query, sink);
        }
        return log != null;
    }
}
