package belt.operations.up;

import belt.core.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Tests whether a port accepts connections, and whether it speaks HTTP.
///
/// @param host an address without a port
/// @param port the port
public record PortProbe(String host, int port) {
    private static final int TIMEOUT_MILLIS = 2000;
    private static final Duration INTERVAL = Duration.ofMillis(200);

    /// The result.
    ///
    /// @param answers whether a connection was accepted and not closed at once
    /// @param http whether an HTTP answer came
    /// @param problem why not; empty if it answers
    public record Answer(boolean answers, boolean http, String problem) {}

    /// Retries until the timeout: the port may have just been published.
    public Answer await(Duration timeout) throws InterruptedException {
        Deadline deadline = Deadline.in(timeout);
        Answer answer = ask();
        while (!answer.answers() && deadline.pause(INTERVAL)) {
            answer = ask();
        }
        return answer;
    }

    /// A server with another protocol, such as PostgreSQL, closes the connection on an HTTP request. Unlike the mesh
    /// without a task, it waits for a client that sends nothing.
    private Answer ask() {
        String request = "GET / HTTP/1.1\r\nHost: " + place() + "\r\nConnection: close\r\n\r\n";
        try {
            Answer answer = ask(request);
            if (answer.answers() || !ask("").answers()) {
                return answer;
            }
            // It may also be a web server that has started just now.
            return new Answer(true, ask(request).http(), "");
        } catch (IOException e) {
            return new Answer(false, false, String.valueOf(e.getMessage()));
        }
    }

    private Answer ask(String request) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return answer(socket);
        }
    }

    /// A server that keeps the connection open counts as answering.
    private static Answer answer(Socket socket) {
        try {
            byte[] begin = socket.getInputStream().readNBytes(5);
            boolean http = new String(begin, StandardCharsets.US_ASCII).equals("HTTP/");
            return begin.length == 0
                    ? new Answer(false, false, "the connection was closed without a response")
                    : new Answer(true, http, "");
        } catch (java.net.SocketTimeoutException _) {
            return new Answer(true, false, "");
        } catch (IOException e) {
            return new Answer(false, false, String.valueOf(e.getMessage()));
        }
    }

    /// `10.0.0.1:80`, `[fd00::1]:80`.
    public String place() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
