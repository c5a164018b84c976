package belt.cli.command.compose;

import belt.core.BeltException;
import belt.core.Durations;
import belt.model.state.PreviewRequest;
import belt.operations.access.api.Apis;
import belt.operations.applications.deploy.PreviewOperations;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Keeps a rehearsal from expiring while its command lives. If the command is killed, the leader removes it soon after.
final class RehearsalLease implements AutoCloseable {
    static final Duration LIFETIME = Duration.ofMinutes(10);
    private static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(1);

    private final Apis apis;
    private final Reporter out;
    private final PreviewRequest request;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofVirtual().name("rehearsal-lease").factory());

    private boolean opened;

    RehearsalLease(Apis apis, Reporter out, PreviewRequest request) {
        this.apis = apis;
        this.out = out;
        this.request = request;
    }

    void open(PreviewOperations previews) throws InterruptedException {
        previews.open(request);
        opened = true;
        long seconds = RENEWAL_INTERVAL.toSeconds();
        var _ = timer.scheduleWithFixedDelay(this::renew, seconds, seconds, TimeUnit.SECONDS);
    }

    private void renew() {
        try {
            apis.recentManager().projectPreviews().extend(request, LIFETIME);
        } catch (BeltException e) {
            out.detail("cannot extend " + request.stack() + ": " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Has the leader remove the rehearsal, but does not wait for that. An opening that was interrupted may have taken effect, too.
    @Override
    public void close() {
        timer.shutdownNow();
        boolean interrupted = Thread.interrupted();
        try {
            apis.changeThroughElections(
                    "the removal of " + request.stack() + " has begun",
                    manager -> manager.projectPreviews().remove(request));
            if (opened) {
                out.say("the cluster is removing " + request.stack());
            }
        } catch (BeltException.NotFound _) {
            // The managers are too old for previews.
        } catch (BeltException | InterruptedException e) {
            out.warn(
                    "cannot remove %s, which expires within %s: %s"
                            .formatted(request.stack(), Durations.text(LIFETIME), e.getMessage()));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
