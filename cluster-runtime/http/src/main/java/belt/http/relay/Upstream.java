package belt.http.relay;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;

/// A blocking connection to the server behind this one: the engine's Unix socket, the leader or another machine over TCP.
interface Upstream extends ByteChannel {
    /// Reads at least one byte into the buffer; -1 at the end.
    @Override
    int read(ByteBuffer into) throws IOException;

    /// Writes all of the buffer's remaining bytes.
    @Override
    int write(ByteBuffer from) throws IOException;

    /// Ends the output; reading is still possible.
    void shutdownOutput() throws IOException;

    /// Closes the connection and ignores failures.
    default void abandon() {
        try {
            close();
        } catch (IOException e) {
            // the connection is abandoned anyway
        }
    }
}
