package belt.simulator;

import belt.core.BeltException;
import belt.core.Secret;
import belt.http.json.Json;
import belt.http.json.JsonBodies;
import belt.pki.Credentials;
import belt.pki.Pem;
import belt.pki.tls.ApiClientCheck;
import belt.pki.tls.CheckingTrustManager;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.CurrentKeyManager;
import belt.pki.tls.TlsContexts;
import belt.spec.json.JsonWriter;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;

/// The part of a worker's API by which it joins: its ping, the state of the node, and `POST /swarm/join`. TLS is as in beltd.
final class NodeApi {
    /// Joins the node and returns its id.
    @FunctionalInterface
    interface Joining {
        String join(List<String> managers, Secret token)
                throws InterruptedException, SimulationFailed;
    }

    /// @param method of HTTP
    /// @param target without its query
    private record Request(String method, String target, String body) {}

    private final SSLServerSocket server;
    private final String address;
    private final Joining joining;
    private String id = "";

    private NodeApi(SSLServerSocket server, String address, Joining joining) {
        this.server = server;
        this.address = address;
        this.joining = joining;
    }

    /// Listens until this process ends.
    static void listen(String address, int port, NodeTls tls, Joining joining) throws IOException {
        Credentials credentials = Credentials.of(tls.certificate(), tls.key());
        SSLContext context =
                TlsContexts.of(
                        new CurrentKeyManager(() -> credentials),
                        new CheckingTrustManager(
                                new ApiClientCheck(
                                        Pem.certificates(tls.roots()),
                                        new CurrentIdentity(),
                                        Clock.systemUTC())));
        var server = (SSLServerSocket) context.getServerSocketFactory().createServerSocket();
        server.setNeedClientAuth(true);
        server.bind(new InetSocketAddress(InetAddress.ofLiteral(address), port));
        var api = new NodeApi(server, address, joining);
        Thread.ofVirtual().name("api-" + address).start(api::accept);
    }

    private void accept() {
        while (true) {
            try {
                Socket client = server.accept();
                Thread.ofVirtual().start(() -> answerAll(client));
            } catch (IOException _) {
                // the client has gone
            }
        }
    }

    private void answerAll(Socket client) {
        try (client) {
            var in = new BufferedInputStream(client.getInputStream());
            OutputStream out = client.getOutputStream();
            for (String head = head(in); !head.isEmpty(); head = head(in)) {
                out.write(answer(request(head, in)));
                out.flush();
            }
        } catch (IOException _) {
            // the client has gone
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @return the lines of a request before its body; empty at the end of the connection
    private static String head(InputStream in) throws IOException {
        var head = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            head.write(next);
            if (next == '\n' && head.toString(StandardCharsets.US_ASCII).endsWith("\r\n\r\n")) {
                return head.toString(StandardCharsets.US_ASCII);
            }
        }
        return "";
    }

    private static Request request(String head, InputStream in) throws IOException {
        String[] words = head.lines().findFirst().orElseThrow().split(" ");
        int length =
                head.lines()
                        .filter(line -> line.regionMatches(true, 0, "Content-Length:", 0, 15))
                        .mapToInt(line -> Integer.parseInt(line.substring(15).strip()))
                        .findFirst()
                        .orElse(0);
        return new Request(
                words[0],
                words[1].replaceFirst("\\?.*", ""),
                new String(in.readNBytes(length), StandardCharsets.UTF_8));
    }

    private byte[] answer(Request request) throws IOException, InterruptedException {
        if (request.method().equals("GET") && request.target().endsWith("/belt/v1/node")) {
            return response("200 OK", JsonBodies.bytes(this::describe));
        }
        if (request.target().endsWith("/_ping")) { // belt asks workers if the manager is slow
            return pong();
        }
        if (request.target().endsWith("/swarm/join")) {
            try {
                join(Json.parse(request.body().getBytes(StandardCharsets.UTF_8)));
                return response("200 OK", new byte[0]);
            } catch (SimulationFailed | BeltException e) {
                String message = String.valueOf(e.getMessage());
                return response(
                        "500 Internal Server Error",
                        JsonBodies.bytes(out -> out.object(o -> o.text("message", message))));
            }
        }
        return response(
                "404 Not Found",
                JsonBodies.bytes(out -> out.object(o -> o.text("message", "page not found"))));
    }

    private static byte[] response(String status, byte[] body) throws IOException {
        var all = new ByteArrayOutputStream();
        all.write(
                ("HTTP/1.1 "
                                + status
                                + "\r\nContent-Type: application/json\r\nContent-Length: "
                                + body.length
                                + "\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
        all.write(body);
        return all.toByteArray();
    }

    private synchronized byte[] pong() {
        String state = id.isEmpty() ? "inactive" : "active/worker";
        return ("HTTP/1.1 200 OK\r\nSwarm: " + state + "\r\nContent-Length: 0\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private synchronized void describe(JsonWriter out) {
        out.object(node -> {
            node.text("NodeID", id);
            node.text("Addr", address);
            node.text("State", id.isEmpty() ? "inactive" : "active");
            node.text("Role", id.isEmpty() ? "" : "worker");
        });
    }

    private synchronized void join(Json body) throws InterruptedException, SimulationFailed {
        if (!(body instanceof Json.Obj(var members)
                && members.get("JoinToken") instanceof Json.Text(var token)
                && members.get("RemoteAddrs") instanceof Json.Arr(var managers))) {
            throw new SimulationFailed("the request to join has no token or no managers");
        }
        id =
                joining.join(
                        managers.stream()
                                .map(each -> each instanceof Json.Text(var text) ? text : "")
                                .toList(),
                        Secret.of(token));
    }
}
