package belt.agent.backup;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// An engine's API with one volume, `data`, and no containers.
final class ListingEngine implements AutoCloseable {
    final Path socket;
    final Path data;

    private final Path root;
    private final ServerSocketChannel server;

    ListingEngine(Path root) throws IOException {
        this.root = root;
        socket = root.resolve("sock");
        data = Files.createDirectories(root.resolve("volumes/data/_data"));
        server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                        .bind(UnixDomainSocketAddress.of(socket));
        Thread.ofVirtual().start(this::serve);
    }

    private void serve() {
        while (server.isOpen()) {
            try (SocketChannel client = server.accept()) {
                var in =
                        new BufferedReader(
                                new InputStreamReader(
                                        Channels.newInputStream(client), StandardCharsets.UTF_8));
                String request = in.readLine();
                String body = respond(String.valueOf(request));
                Channels.newOutputStream(client)
                        .write(
                                ("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: "
                                                + body.length()
                                                + "\r\n\r\n"
                                                + body)
                                        .getBytes(StandardCharsets.UTF_8));
                in.transferTo(Writer.nullWriter());
            } catch (IOException _) {
                // The client has gone, or the test has ended.
            }
        }
    }

    private String respond(String request) {
        String volume = "{\"Name\":\"data\",\"Driver\":\"local\",\"Mountpoint\":\"" + data + "\"}";
        if (request.contains("/info")) {
            return "{\"DockerRootDir\":\"" + root + "\"}";
        }
        if (request.contains("/containers/")) {
            return "[]";
        }
        return request.contains("/volumes/") ? volume : "{\"Volumes\":[" + volume + "]}";
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
