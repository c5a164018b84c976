package belt.client;

import belt.client.link.Connection;
import belt.client.link.Patience;
import belt.core.BeltException;
import belt.core.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// A second connection beside a stream that the Docker CLI reads, whose end is therefore not confirmed. If this
/// connection still works after the stream has ended, no daemon or tunnel on the way has restarted.
/// The object's lock guards the connection.
public final class ConnectionWatch implements AutoCloseable {
    /// Well below the time after which beltd closes idle connections.
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Connection connection;
    private final String place;
    private final Patience patience;
    private final Thread keeper =
            Thread.ofVirtual().name("connection watch").unstarted(this::keepOpen);

    private ConnectionWatch(Connection connection, String place, Patience patience) {
        this.connection = connection;
        this.place = place;
        this.patience = patience;
    }

    static ConnectionWatch start(Connection connection, String place, Patience patience)
            throws IOException {
        var watch = new ConnectionWatch(connection, place, patience);
        watch.ping();
        watch.keeper.start();
        return watch;
    }

    private synchronized void ping() throws IOException {
        connection
                .exchange("GET", "/_ping", place, ApiRequests.NOTHING, patience, Map.of())
                .body()
                .readAllBytes();
    }

    private void keepOpen() {
        try {
            while (true) {
                Deadline.in(INTERVAL).pause(INTERVAL);
                ping();
            }
        } catch (IOException | InterruptedException _) {
            connection.close(); // requireUnbroken reports it
        }
    }

    /// @throws BeltException.Unreachable if the connection was lost at any time
    public void requireUnbroken() {
        try {
            ping();
        } catch (IOException e) {
            throw ProcessStreams.incomplete(place, e);
        }
    }

    @Override
    public void close() {
        connection.close();
        keeper.interrupt();
    }
}
