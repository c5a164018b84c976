package belt.provider.local;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Checks whether an SSH server answers: it sends its version first (RFC 4253 §4.2).
final class SshProbe {
    /// The kernel accepts a connection, however slow the machine is.
    private static final int CONNECT_MILLIS = 500;

    private SshProbe() {}

    static boolean answers(String address, int port, Duration timeout) {
        int millis = Math.toIntExact(timeout.toMillis());
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), Math.min(millis, CONNECT_MILLIS));
            socket.setSoTimeout(millis);
            byte[] start = socket.getInputStream().readNBytes(4);
            return new String(start, StandardCharsets.US_ASCII).equals("SSH-");
        } catch (IOException e) {
            return false;
        }
    }
}
