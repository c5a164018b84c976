package belt.operations.membership.tracking;

import belt.core.BeltException;
import belt.model.state.OperationRecord.State;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.workspace.cluster.CreatorLabel;
import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lets everybody see an operation while this belt makes it, and continue it if this belt ends. A cluster that does
/// not answer has no such record; the change is made all the same.
public final class OperationRecorder {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration FIRST_WORD = Duration.ofSeconds(1);
    private static final Duration LAST_WORD = Duration.ofSeconds(5);

    private final ClusterState cluster;
    private final Apis apis;
    private final Environment environment;
    private final Reporter out;
    private final String command;
    private final Runnable cancel;

    /// @param command continues it, on any operator's machine
    /// @param cancel called between two nodes if somebody cancels it from elsewhere
    public OperationRecorder(
            ClusterState cluster,
            Apis apis,
            Environment environment,
            Reporter out,
            String command,
            Runnable cancel) {
        this.cluster = cluster;
        this.apis = apis;
        this.environment = environment;
        this.out = out;
        this.command = command;
        this.cancel = cancel;
    }

    /// What takes long.
    @FunctionalInterface
    public interface Work {
        /// @param progress what it tells of its progress
        void run(Progress progress) throws InterruptedException;
    }

    /// The command that continues the operation.
    public String command() {
        return command;
    }

    /// Does the work.
    ///
    /// @param shown where its progress is shown here
    public void run(Progress shown, Work work) throws InterruptedException {
        run(new Report(new ReportedProgress(shown), null, () -> ""), work);
    }

    /// Records the operation before its work starts, and fails if that is not possible.
    ClusterOperation begin(String finished) throws InterruptedException {
        return new OperationRecords(apis).begin(command, who(), now(), finished);
    }

    /// Does the work of an operation from {@link #begin}.
    void run(ClusterOperation begun, Supplier<String> finished, Progress shown, Work work)
            throws InterruptedException {
        run(new Report(new ReportedProgress(shown), begun, finished), work);
    }

    private void run(Report report, Work work) throws InterruptedException {
        Thread reporter = Thread.ofVirtual().name("operation").start(report);
        try {
            work.run(report.progress);
            report.end = Map.entry(State.DONE, report.progress.line());
        } catch (BeltException e) {
            report.end = Map.entry(State.FAILED, String.valueOf(e.getMessage()));
            throw e;
        } catch (InterruptedException e) {
            report.end = Map.entry(State.INTERRUPTED, report.progress.line());
            throw e;
        } finally {
            report.ended.countDown();
            awaitLastWord(report, reporter);
        }
    }

    /// In place of {@link #run} if there is no work: an earlier run may have done all of it, and ended before it could say so.
    public void nothingLeft() throws InterruptedException {
        try {
            new OperationRecords(apis).finish(command, now());
        } catch (BeltException e) {
            say("cannot mark the operation as finished in the cluster: " + e.getMessage());
        }
    }

    private static void awaitLastWord(Report report, Thread reporter) {
        try {
            reporter.join(report.begun ? LAST_WORD : FIRST_WORD);
            reporter.interrupt();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// What the cluster is told, on a thread of its own.
    private final class Report implements Runnable {
        private final ReportedProgress progress;
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile Map.Entry<State, String> end =
                Map.entry(State.FAILED, "a bug in the command");
        private volatile boolean begun;

        private final @Nullable ClusterOperation recorded;
        private final Supplier<String> finished;

        Report(
                ReportedProgress progress,
                @Nullable ClusterOperation recorded,
                Supplier<String> finished) {
            this.recorded = recorded;
            this.finished = finished;
            this.begun = recorded != null;
            this.progress = progress;
        }

        @Override
        public void run() {
            try {
                var records = new OperationRecords(apis);
                Optional<ClusterOperation> record =
                        recorded == null ? begin(records) : Optional.of(recorded);
                if (record.isEmpty()) {
                    return;
                }
                ClusterOperation mine = record.get();
                begun = true;

                while (!ended.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    if (beat(records, mine)) {
                        progress.afterEachNode(cancel); // none is left in the middle of a reboot
                    }
                }
                records.write(
                        mine.with(end.getKey(), now(), end.getValue())
                                .withFinished(finished.get()));
            } catch (BeltException e) {
                say("cannot record the operation in the cluster: " + e.getMessage());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        /// Tries until the cluster answers: it may be made just now.
        ///
        /// @return empty if the work ended before
        private Optional<ClusterOperation> begin(OperationRecords records)
                throws InterruptedException {
            do {
                if (Files.exists(cluster.folder().resolve("certs/cert.pem"))) {
                    try {
                        return Optional.of(records.begin(command, who(), now(), ""));
                    } catch (BeltException e) {
                        say("cannot record the operation in the cluster yet: " + e.getMessage());
                    }
                }
            } while (!ended.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
            return Optional.empty();
        }

        /// @return whether somebody wants it to end
        private boolean beat(OperationRecords records, ClusterOperation mine)
                throws InterruptedException {
            try {
                return records.write(
                        mine.with(State.RUNNING, now(), progress.line())
                                .withFinished(finished.get()));
            } catch (BeltException e) { // a leader is elected, or the manager asked is upgraded
                say(String.valueOf(e.getMessage()));
                return false;
            }
        }
    }

    private void say(String line) {
        out.detail(line);
    }

    private String who() {
        return CreatorLabel.of(environment);
    }

    private Instant now() {
        return environment.clock().instant();
    }
}
