package belt.operations.applications.service;

import belt.client.ClientProblem;
import belt.client.DeploymentClient;
import belt.client.LogStream;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.StopRequest;
import belt.model.deploy.Failure;
import belt.model.deploy.Report;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.workspace.invocation.Reporter;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Follows one deployment or wait through changes of the leader. Shows its notes and warnings at once, and each only once. Not thread-safe.
public final class LeaderReports {
    private static final int LOG_LINES = 5;

    /// Requests the reports from a manager.
    public interface Source {
        void read(DeploymentClient client, Consumer<Report> reports);
    }

    /// Ends a response that the leader would continue.
    private static final class Enough extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final Apis apis;
    private final Polling polling;
    private final StopRequest stop;
    private final Reporter out;
    private final Set<Report.Line> said = new HashSet<>();
    private final Map<String, Report.Line> states = new LinkedHashMap<>();
    private Report latest = new Report(Report.Stage.RUNNING, false, List.of(), null);
    private long received;

    public LeaderReports(Apis apis, Polling polling, StopRequest stop, Reporter out) {
        this.apis = apis;
        this.polling = polling;
        this.stop = stop;
        this.out = out;
    }

    /// Returns the first report that has ended or is enough.
    ///
    /// @param progress also gets the states that earlier calls have received
    public Report follow(Source source, Predicate<Report> isEnough, Progress progress)
            throws InterruptedException {
        states.values().forEach(line -> show(line, progress));
        Predicate<Report> isLast = isEnough.or(Report::hasEnded);
        polling.withoutBackoff()
                .whileAdvancing(() -> received)
                .require(
                        "the leader reports its progress",
                        CoreProblem.DEADLINE,
                        () -> isLast.test(latest) || read(source, isLast, progress));
        return latest;
    }

    private boolean read(Source source, Predicate<Report> isLast, Progress progress)
            throws InterruptedException {
        long before = received;
        try {
            source.read(
                    apis.recentManager().deployments(),
                    report -> {
                        received++;
                        latest = report;
                        report.lines().forEach(line -> receive(line, progress));
                        if (stop.requested()
                                || Thread.currentThread().isInterrupted()
                                || (report.stage() == Report.Stage.OVERDUE
                                        && isLast.test(report))) {
                            throw new Enough();
                        }
                    });
        } catch (Enough _) {
            // The next lines tell why.
        } catch (BeltException.Unreachable e) {
            if (received == before) {
                throw e;
            }
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return isLast.test(latest);
    }

    private void receive(Report.Line line, Progress progress) {
        if (line.service().isEmpty()
                ? said.add(line)
                : !line.equals(states.put(line.service(), line))) {
            show(line, progress);
        }
    }

    private void show(Report.Line line, Progress progress) {
        switch (line.kind()) {
            case NOTE -> out.say(line.text());
            case WARNING -> out.warnOnce(line.text());
            case STATE -> progress.state(line.service(), line.text());
            case DONE -> progress.done(line.service(), line.text());
            case FAILED -> progress.failed(line.service(), line.text());
        }
    }

    public Report latest() {
        return latest;
    }

    /// @throws BeltException the failure of a report
    public void requireSuccess(Report report) throws InterruptedException {
        Failure failure = report.failure();
        if (failure == null) {
            return;
        }
        BeltException problem = problem(failure.kind(), failure.message());
        String detail =
                Stream.of(failure.detail(), lastWords(failure.task()), failure.aftermath())
                        .filter(each -> !each.isEmpty())
                        .collect(Collectors.joining("\n"));
        if (!detail.isEmpty()) {
            problem.withDetail(detail);
        }
        throw failure.remedy().isEmpty() ? problem : problem.withRemedy(failure.remedy());
    }

    private static BeltException problem(Failure.Kind kind, String message) {
        return switch (kind) {
            case FAILED -> new BeltException.OperationFailed(ClientProblem.FAILED, message);
            case INVALID -> new BeltException.InvalidInput(ClientProblem.REFUSED, message);
            case EXISTS -> new BeltException.Conflict(ClientProblem.EXISTS, message);
            case NOT_FOUND -> new BeltException.NotFound(ClientProblem.NOT_FOUND, message);
            case DOES_NOT_RUN ->
                    new BeltException.OperationFailed(ServiceProblem.DOES_NOT_RUN, message);
            case UPDATE_PAUSED ->
                    new BeltException.OperationFailed(ServiceProblem.UPDATE_PAUSED, message);
            case TIMED_OUT -> new BeltException.StillRunning(CoreProblem.DEADLINE, message);
            case OUTDATED -> new BeltException.Conflict(DeploymentProblem.OUTDATED, message);
            case CONCURRENT -> new BeltException.Conflict(DeploymentProblem.CONCURRENT, message);
            case MIGRATING -> new BeltException.Conflict(DeploymentProblem.MIGRATING, message);
            case CANCELED -> new BeltException.Conflict(DeploymentProblem.CANCELED, message);
            case VOLUME_MOVING -> new BeltException.Conflict(ServiceProblem.VOLUME_MOVING, message);
            case CANNOT_ADOPT -> new BeltException.Refused(DeploymentProblem.ADOPTION, message);
        };
    }

    /// The last log lines of a task; none if it never started.
    private String lastWords(String task) throws InterruptedException {
        if (task.isEmpty()) {
            return "";
        }
        var lines = new StringJoiner("\n");
        try (LogStream log = apis.recentManager().logs().task(task, LOG_LINES, false)) {
            for (var line = log.next(); line.isPresent(); line = log.next()) {
                lines.add("log: " + line.get().text());
            }
        } catch (BeltException _) {
            return "";
        }
        return lines.toString();
    }
}
