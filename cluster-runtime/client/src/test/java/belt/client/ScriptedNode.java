package belt.client;

import belt.client.link.Patience;
import belt.client.link.Route;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/// A node with scripted responses, each connection on its own thread.
final class ScriptedNode implements AutoCloseable {
    private static final Pattern LENGTH = Pattern.compile("(?i)content-length: *(\\d+)");

    /// The response to a request.
    ///
    /// @param text head and body, sent unchanged
    /// @param then what happens to the connection
    record Answer(String text, Then then) {
        /// A complete response.
        static Answer of(int status, String body) {
            int length = body.getBytes(StandardCharsets.UTF_8).length;
            String head = "HTTP/1.1 " + status + " X\r\nContent-Length: " + length + "\r\n\r\n";
            return new Answer(head + body, Then.NEXT);
        }

        /// Then the connection is closed, as if the daemon had been killed.
        static Answer last(String text) {
            return new Answer(text, Then.CLOSE);
        }

        /// No response, for as long as the node runs.
        static Answer never() {
            return new Answer("", Then.SILENCE);
        }
    }

    enum Then {
        NEXT,
        CLOSE,
        SILENCE
    }

    /// Chooses the response.
    @FunctionalInterface
    interface Script {
        /// @param request such as `GET /nodes`
        Answer answer(String request);
    }

    private final TestNode node;
    private final Script script;
    private final List<String> requests = new ArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final Semaphore closed = new Semaphore(0);
    private final CountDownLatch end = new CountDownLatch(1);

    private ScriptedNode(TestNode node, Script script) {
        this.node = node;
        this.script = script;
    }

    /// @param folder for the operator's files
    static ScriptedNode start(Path folder, Script script) throws Exception {
        return start(TestNode.listen(folder), script);
    }

    static ScriptedNode start(TestNode node, Script script) {
        var scripted = new ScriptedNode(node, script);
        Thread.ofVirtual().start(scripted::accept);
        return scripted;
    }

    ClusterClient client() {
        return node.client(Duration.ofMinutes(1));
    }

    int port() {
        return node.server().getLocalPort();
    }

    /// A client whose requests time out after this time.
    Wire wire(Duration answer) {
        return new Wire(
                node.credentials(),
                "127.0.0.1",
                port(),
                Route.DIRECT,
                Patience.of(answer, answer),
                "");
    }

    /// The received requests, such as `GET /nodes`, followed by the body if there is one.
    List<String> requests() {
        synchronized (requests) {
            return List.copyOf(requests);
        }
    }

    /// The number of accepted connections.
    int connections() {
        return connections.get();
    }

    /// Waits until the node has closed a connection.
    void awaitClosed() throws InterruptedException {
        closed.acquire();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = node.server().accept();
                connections.incrementAndGet();
                Thread.ofVirtual().start(() -> serve(socket));
            }
        } catch (IOException _) {
            // the test is over
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            // Closing then waits for the client's kernel, which a busy machine reaches late even
            // over loopback.
            socket.setSoLinger(true, 10);
            var in = new BufferedInputStream(socket.getInputStream());
            for (String head = head(in); !head.isEmpty(); head = head(in)) {
                var length = LENGTH.matcher(head);
                int bytes = length.find() ? Integer.parseInt(length.group(1)) : 0;
                String body = new String(in.readNBytes(bytes), StandardCharsets.UTF_8);
                String request = head.substring(0, head.indexOf(" HTTP/"));
                synchronized (requests) {
                    requests.add((request + " " + body).strip());
                }
                Answer answer = script.answer(request);
                socket.getOutputStream().write(answer.text().getBytes(StandardCharsets.UTF_8));
                if (answer.then() == Then.SILENCE) {
                    end.await();
                }
                if (answer.then() != Then.NEXT) {
                    break;
                }
            }
        } catch (IOException | InterruptedException _) {
            // the client disconnected, or was not accepted
        }
        closed.release();
    }

    private static String head(InputStream in) throws IOException {
        var head = new ByteArrayOutputStream();
        for (int c = in.read(); c >= 0; c = in.read()) {
            head.write(c);
            if (head.toString(StandardCharsets.US_ASCII).endsWith("\r\n\r\n")) {
                return head.toString(StandardCharsets.US_ASCII);
            }
        }
        return "";
    }

    @Override
    public void close() throws IOException {
        end.countDown();
        node.close();
    }
}
