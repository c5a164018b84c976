package belt.cli;

import belt.operations.workspace.cluster.ClusterKeys;
import belt.operations.workspace.state.ClusterState;
import belt.pki.Credentials;
import belt.pki.OperatorCa;
import belt.pki.Pem;
import belt.pki.tls.ApiClientCheck;
import belt.pki.tls.CheckingTrustManager;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.CurrentKeyManager;
import belt.pki.tls.TlsContexts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLServerSocket;

/// Answers on loopback as the manager of a small cluster, so that a {@link Training} run loads TLS and what follows a first answer.
final class TrainingManager implements AutoCloseable {
    private static final Pattern LISTS =
            Pattern.compile(
                    "GET \\S*/(nodes|services|tasks|networks|secrets|configs|images|claims)(\\?\\S*)? .*");
    private static final String SERVICE =
            """
            {"ID":"s","CreatedAt":"2026-01-01T00:00:00Z","UpdatedAt":"2026-01-01T00:00:00Z","ServiceStatus":{"RunningTasks":1,"DesiredTasks":1},
             "Spec":{"Name":"web","Labels":{},"Mode":{"Replicated":{"Replicas":1}},"TaskTemplate":{"ContainerSpec":{"Image":"hello"}}},
             "Endpoint":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,"PublishMode":"ingress"}]}}
            """;

    /// The content of those lists that have any. Single things are never compared.
    private static final Map<String, String> CONTENTS =
            Map.of(
                    "services", SERVICE,
                    "nodes",
                            twice(
                                    """
                                    {"ID":"n#","Spec":{"Labels":{},"Role":"manager","Availability":"active"},"Description":{"Hostname":"node#"},
                                     "Status":{"State":"ready","Addr":"127.0.0.1"},"ManagerStatus":{"Reachability":"reachable"}}
                                    """),
                    "tasks",
                            twice(
                                    """
                                    {"ID":"t#","ServiceID":"s","Slot":#,"NodeID":"n#","DesiredState":"running","CreatedAt":"2026-01-01T00:00:00Z",
                                     "Spec":{"ContainerSpec":{"Image":"hello"}},"Status":{"State":"running","Timestamp":"2026-01-01T00:00:00.5Z"}}
                                    """));

    private final SSLServerSocket server;
    private volatile boolean asked;

    /// @param cluster gets an operator CA
    TrainingManager(ClusterState cluster) throws IOException {
        OperatorCa ca = new ClusterKeys(cluster, InstantSource.system()).operatorCa();
        KeyPair keys = OperatorCa.newKeyPair();
        var credentials =
                Credentials.of(
                        ca.server(keys.getPublic(), "node1", List.of("127.0.0.1")).pem(),
                        Pem.of(keys.getPrivate()));
        var clients =
                new ApiClientCheck(
                        Pem.certificates(ca.rootPem()),
                        new CurrentIdentity(),
                        InstantSource.system());
        server =
                (SSLServerSocket)
                        TlsContexts.of(
                                        new CurrentKeyManager(() -> credentials),
                                        new CheckingTrustManager(clients))
                                .getServerSocketFactory()
                                .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        server.setNeedClientAuth(true);
        Thread.ofPlatform().daemon().start(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    boolean wasAsked() {
        return asked;
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                Thread.ofPlatform().daemon().start(() -> serve(socket));
            }
        } catch (IOException _) {
            // it was closed
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            var lines =
                    new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            for (String request = lines.readLine(); request != null; request = lines.readLine()) {
                for (String header = request; header != null && !header.isEmpty(); ) {
                    header = lines.readLine();
                }
                asked = true;
                String body = answer(request);
                socket.getOutputStream()
                        .write(
                                ("HTTP/1.1 200 OK\r\nSwarm: active/manager\r\nContent-Length: "
                                                + body.length()
                                                + "\r\n\r\n"
                                                + body)
                                        .getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException _) {
            // the command has ended
        }
    }

    private static String twice(String json) {
        return json.replace('#', '1') + "," + json.replace('#', '2');
    }

    private static String answer(String request) {
        Matcher list = LISTS.matcher(request);
        if (list.matches()) {
            return "[" + CONTENTS.getOrDefault(list.group(1), "") + "]";
        }
        return request.matches("GET \\S*/services/(web|s) .*") ? SERVICE : "{}";
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
