package belt.client.link;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;

/// The bytes of one connection to a node's API, with both ends authenticated.
public interface Link extends AutoCloseable {
    InputStream input();

    OutputStream output();

    /// Signals the end of the output; the input stays open.
    void shutdownOutput() throws IOException;

    /// Probes the connection whenever it has been idle for this long, so that routers keep it and its loss is noticed.
    default void keepAlive(Duration interval) throws IOException {}

    /// Makes a read that waits longer fail with a `SocketTimeoutException`.
    ///
    /// @param timeout zero for none
    void limitReads(Duration timeout) throws IOException;

    /// Whether the machine at the other end is still there. A link that ends by itself with its machine need not check.
    default boolean isAlive(Duration timeout) {
        return true;
    }

    /// Does not wait for the node, and ends a read of another thread.
    @Override
    void close();
}
