package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.applications.deploy.PlanningReads;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Connects to a manager and requests the state for planning, while the project is being read. Its errors are reported after those of the project.
final class EarlyConnection implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final FutureTask<ClusterClient> connection;
    private final Thread thread;

    EarlyConnection(Call call, ProjectOptions project) {
        connection = prepare(call, project);
        thread = Thread.ofPlatform().daemon().name("connect").start(connection);
    }

    /// Runs on the command's thread, because a {@link Call} is not thread-safe.
    private static FutureTask<ClusterClient> prepare(Call call, ProjectOptions project) {
        try {
            Apis apis = call.apis();
            apis.readAhead(PlanningReads.of(project.name(call)));
            return new FutureTask<>(() -> apis.manager().client());
        } catch (BeltException e) {
            return new FutureTask<>(() -> {
                throw e;
            });
        }
    }

    ClusterClient await() throws InterruptedException {
        try {
            return connection.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof BeltException cause
                    ? cause
                    : new BeltException.Bug("cannot connect to a manager", e);
        }
    }

    @Override
    public void close() {
        connection.cancel(true);
        try {
            // The thread may be writing the operator's certificate.
            thread.join(STOP_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
