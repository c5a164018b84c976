package belt.agent.ingress;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Socket;
import java.util.Optional;

/// Where a listener forwards its connections.
interface Destination {
    /// Empty if nothing accepts the connection.
    Optional<Socket> connect() throws InterruptedException;

    /// Empty if there is no task to send to.
    Optional<Flow> openFlow() throws IOException, InterruptedException;

    /// @param socket connected to a task
    /// @param onRefusal called if the task refuses a datagram
    record Flow(DatagramSocket socket, Runnable onRefusal) {}
}
