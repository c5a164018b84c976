package belt.http.testkit;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// A client that sends all its requests over one TLS connection.
public final class TlsCaller implements AutoCloseable {
    private final SSLSocket socket;
    private final InputStream in;

    private TlsCaller(SSLSocket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
    }

    /// Connects.
    public static TlsCaller connect(SSLContext context, InetSocketAddress server)
            throws IOException {
        return new TlsCaller(
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(server.getAddress(), server.getPort()));
    }

    /// @param status the response's status
    /// @param body empty for a request without one
    public record Answer(int status, String body) {}

    /// Sends a request without a body. The response must have a length.
    ///
    /// @param headers whole lines, each with its end
    public Answer ask(String method, String target, String headers) throws IOException {
        return ask(method, target, headers, "");
    }

    /// Sends a request with a body.
    public Answer ask(String method, String target, String headers, String content)
            throws IOException {
        String head =
                method
                        + " "
                        + target
                        + " HTTP/1.1\r\nHost: node\r\nContent-Length: "
                        + content.getBytes(StandardCharsets.UTF_8).length
                        + "\r\n"
                        + headers
                        + "\r\n";
        socket.getOutputStream().write((head + content).getBytes(StandardCharsets.UTF_8));
        int status = Integer.parseInt(line().split(" ")[1]);
        int length = 0;
        for (String line = line(); !line.isEmpty(); line = line()) {
            if (line.toLowerCase(java.util.Locale.ROOT).startsWith("content-length:")) {
                length = Integer.parseInt(line.substring("content-length:".length()).strip());
            }
        }
        byte[] body = method.equals("HEAD") ? new byte[0] : in.readNBytes(length);
        return new Answer(status, new String(body, StandardCharsets.UTF_8));
    }

    private String line() throws IOException {
        var text = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new IOException("the server closed the connection");
            }
            text.append((char) next);
        }
        return text.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
