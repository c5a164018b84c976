package belt.http.relay;

import belt.http.server.Exchange;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.HttpStream;

/// Turns a client's HTTP connection into a byte stream to a socket.
public final class SocketRelay {
    private SocketRelay() {}

    /// Responds with 101, and takes ownership of the socket.
    public static void upgrade(Exchange exchange, Socket socket) throws IOException {
        var connection = exchange.request().getConnectionMetaData();
        EndPoint client = connection.getConnection().getEndPoint();
        try {
            socket.setTcpNoDelay(true);
            exchange.request()
                    .setAttribute(
                            HttpStream.UPGRADE_CONNECTION_ATTRIBUTE,
                            new HijackRelay(
                                    client,
                                    connection.getConnector().getExecutor(),
                                    new TcpUpstream(socket, socket),
                                    ByteBuffer.allocate(0),
                                    HijackRelay.Content.BYTES,
                                    HijackRelay.Ending.EMPTY));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        exchange.response().setStatus(101);
        exchange.with("Upgrade", "tcp").with("Connection", "Upgrade").finish();
    }
}
