package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Connects to a manager while the project is being read. Its errors are reported after those of the project.
final class EarlyConnection implements AutoCloseable {
    private final FutureTask<ClusterClient> connection;

    EarlyConnection(Call call) {
        connection = prepare(call);
        Thread.ofPlatform().daemon().name("connect").start(connection);
    }

    /// Runs on the command's thread, because a {@link Call} is not thread-safe.
    private static FutureTask<ClusterClient> prepare(Call call) {
        try {
            Apis apis = call.apis();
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
    }
}
