package belt.control.dispatcher;

import belt.api.TaskMessage.TaskUpdate;
import belt.model.NodeId;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.SoftChange;
import belt.store.Store;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// Processes the nodes' status reports: RUNNING and terminal states go into the log, in small transactions, since the
/// log refuses large ones; the rest is soft state.
final class StatusIntake {
    static final int REPORTS_PER_CHANGE = 500;

    private record Report(NodeId from, TaskUpdate update) {}

    private final Store store;
    private final Proposer proposer;
    private final InstantSource clock;
    private final List<Report> reports = new ArrayList<>();

    StatusIntake(Store store, Proposer proposer, InstantSource clock) {
        this.store = store;
        this.proposer = proposer;
        this.clock = clock;
    }

    void take(NodeId from, List<TaskUpdate> updates) {
        for (TaskUpdate update : updates) {
            reports.add(new Report(from, update));
        }
    }

    void flush() {
        for (int from = 0; from < reports.size(); from += REPORTS_PER_CHANGE) {
            flush(reports.subList(from, Math.min(reports.size(), from + REPORTS_PER_CHANGE)));
        }
        reports.clear();
    }

    private void flush(List<Report> some) {
        Instant now = clock.instant();
        var hard = new ArrayList<Action.TaskReport>();
        var soft = new ArrayList<SoftChange>();
        var gone = new ArrayList<Long>();
        store.read(view -> {
            for (Report report : some) {
                Task task = view.task(report.update().id()).orElse(null);
                // a node may only report its own tasks (swarm-semantics §1.2)
                if (task == null || !report.from().equals(task.nodeId())) {
                    continue;
                }
                TaskStatus status = report.update().status();
                if (status.state().terminal()
                        && task.desired() == TaskState.REMOVE
                        && view.service(task.serviceId()).isEmpty()) {
                    // the reaper would delete it as soon as the report is stored
                    gone.add(task.number());
                } else {
                    sort(task, status, now, hard, soft);
                }
            }
            return true;
        });
        if (!soft.isEmpty()) {
            store.soft(soft);
        }
        if (!hard.isEmpty()) {
            proposer.propose(List.of(new Action.ReportTasks(hard)));
        }
        if (!gone.isEmpty()) {
            proposer.propose(List.of(new Action.RemoveTasks(gone)));
        }
    }

    private void sort(
            Task task,
            TaskStatus status,
            Instant now,
            List<Action.TaskReport> hard,
            List<SoftChange> soft) {
        if (status.state().before(TaskState.RUNNING)) {
            soft.add(new SoftChange.TaskProgress(task.id(), status));
        } else if (status.state().after(task.state()) && status.state() != TaskState.REMOVE) {
            String message =
                    status.message().equals(status.state().message()) ? "" : status.message();
            // states before RUNNING are not in the log
            boolean stored = !task.state().before(TaskState.RUNNING);
            boolean sameContainer =
                    status.container() == null
                            || (stored && status.container().equals(task.status().container()));
            hard.add(
                    new Action.TaskReport(
                            task.number(),
                            status.state(),
                            status.at().isAfter(now) ? now : status.at(),
                            message,
                            status.error(),
                            sameContainer ? null : status.container(),
                            status.ports()));
        }
    }
}
