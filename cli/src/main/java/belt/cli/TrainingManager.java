package belt.cli;

import belt.core.codec.RecordCodec;
import belt.model.ContainerFeatures;
import belt.model.deploy.Report;
import belt.model.deploy.request.DeploymentStep;
import belt.model.preview.ConfirmedDeployment;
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
import belt.spec.json.SpecCodec;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLServerSocket;

/// Answers on loopback as the manager of a small cluster, so that a {@link Training} run loads TLS and what follows a first answer.
final class TrainingManager implements AutoCloseable {
    private static final Pattern LISTS =
            Pattern.compile(
                    "GET \\S*/(nodes|services|tasks|networks|secrets|configs|images|claims|waiting|history|placement)(\\?\\S*)? .*");
    private static final String SERVICE =
            """
            {"ID":"s","CreatedAt":"2026-01-01T00:00:00Z","UpdatedAt":"2026-01-01T00:00:00Z","ServiceStatus":{"RunningTasks":1,"DesiredTasks":1},
             "Spec":{"Name":"web","Labels":{},"Mode":{"Replicated":{"Replicas":1}},"TaskTemplate":{"ContainerSpec":{"Image":"hello"}}},
             "UpdateStatus":{"State":"completed"},
             "Endpoint":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,"PublishMode":"ingress"}]}}
            """;

    private static final String STACK_SERVICE =
            """
            {"ID":"d","CreatedAt":"2026-01-01T00:00:00Z","UpdatedAt":"2026-01-01T00:00:00Z","Spec":{"Name":"demo_web",
             "Labels":{"com.docker.stack.namespace":"demo"},"Mode":{"Replicated":{"Replicas":1}},"TaskTemplate":{"ContainerSpec":{"Image":"hello"}}}}
            """;

    private static final String BUILT =
            "{\"Output\":\"#1 [1/1] COPY . .\\n\"}\n{\"Digest\":\"sha256:"
                    + "0".repeat(64)
                    + "\"}\n";

    private static final String NODE =
            """
            {"ID":"n#","Spec":{"Labels":{},"Role":"manager","Availability":"active"},"Description":{"Hostname":"node#","BeltImages":true},
             "Status":{"State":"ready","Addr":"127.0.0.#"},"ManagerStatus":{"Reachability":"reachable"}}
            """;

    private static final String TASK =
            """
            {"ID":"t#","ServiceID":"s","Slot":#,"NodeID":"n#","DesiredState":"running","CreatedAt":"2026-01-31T00:00:00Z",
             "Spec":{"ContainerSpec":{"Image":"hello"}},
             "Status":{"State":"running","Timestamp":"2026-01-31T00:00:00.5Z","ContainerStatus":{"ContainerID":"c#"}}}
            """;

    /// The content of those lists that have any. Single things are never compared.
    private static final Map<String, String> CONTENTS =
            Map.of(
                    "services",
                    SERVICE + "," + STACK_SERVICE,
                    "nodes",
                    twice(NODE),
                    "tasks",
                    twice(TASK));

    /// The services that were created, so that a second deployment finds them unchanged.
    private final Queue<String> created = new ConcurrentLinkedQueue<>();

    /// A process that exits with 0.
    private static final String PROCESS = "HTTP/1.1 101 UPGRADED\r\n\r\n\177\0\0\0\0\0\0\4\0\0\0\0";

    private static final Pattern RESOURCE =
            Pattern.compile("(GET|PUT) /belt/v1/resources/([^/?]+)/?([^?]*).*");

    /// The last resource that was written, by kind.
    private final Map<String, String> stored = new ConcurrentHashMap<>();

    private final SSLServerSocket server;
    private final AtomicInteger connections = new AtomicInteger();

    /// @param cluster gets an operator CA
    TrainingManager(ClusterState cluster) throws IOException {
        var clusterKeys = new ClusterKeys(cluster, InstantSource.system());
        OperatorCa ca = clusterKeys.operatorCa();
        clusterKeys.ensureClientCertificate("training");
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

    /// The number of accepted connections.
    int connections() {
        return connections.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                socket.setTcpNoDelay(true);
                connections.incrementAndGet();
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
                            new InputStreamReader(
                                    socket.getInputStream(), StandardCharsets.ISO_8859_1));
            for (String request = lines.readLine(); request != null; request = lines.readLine()) {
                long length = readHeaders(lines);

                if (request.startsWith("POST /belt/v1/containers/")) {
                    socket.getOutputStream().write(PROCESS.getBytes(StandardCharsets.ISO_8859_1));
                    lines.transferTo(Writer.nullWriter());
                    return;
                }
                Matcher resource = RESOURCE.matcher(request);
                String body = resource.matches() ? resources(resource) : answer(request);
                socket.getOutputStream()
                        .write(
                                ("HTTP/1.1 200 OK\r\nSwarm: active/manager\r\nContent-Length: "
                                                + body.length()
                                                + "\r\n\r\n")
                                        .getBytes(StandardCharsets.UTF_8));
                if (resource.matches() && resource.group(1).equals("PUT")) {
                    store(resource, lines, length);
                } else if (request.startsWith("POST /belt/v1/deployments ")) {
                    deploy(read(lines, length).toString().getBytes(StandardCharsets.ISO_8859_1));
                } else {
                    skipBody(lines, length); // an upload waits for the head
                }
                socket.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException _) {
            // the command has ended
        }
    }

    /// Keeps the new services, so that the next deployment is an unchanged one.
    private void deploy(byte[] request) {
        for (DeploymentStep step :
                RecordCodec.of(ConfirmedDeployment.class).decode(request).request().steps()) {
            if (step instanceof DeploymentStep.CreateService(var spec)) {
                created.add(
                        ",{\"ID\":\"c"
                                + created.size()
                                + "\",\"Spec\":"
                                + SpecCodec.SERVICE.toJson(spec)
                                + "}");
            }
        }
    }

    private String resources(Matcher request) {
        return request.group(1).equals("GET")
                ? "[" + stored.getOrDefault(request.group(2), "") + "]"
                : "{}";
    }

    private static StringBuilder read(BufferedReader in, long length) throws IOException {
        var body = new StringBuilder();
        while (body.length() < length) {
            body.append((char) in.read());
        }
        return body;
    }

    private void store(Matcher request, BufferedReader in, long length) throws IOException {
        StringBuilder body = read(in, length);
        String metadata =
                """
                "Name":"%s","Version":1,"CreatedAt":"2026-01-01T00:00:00Z","UpdatedAt":"2026-01-01T00:00:00Z",
                """
                        .formatted(request.group(3));
        stored.put(request.group(2), body.insert(1, metadata).toString());
    }

    /// @return the length of the body; negative if it is chunked
    private static long readHeaders(BufferedReader in) throws IOException {
        long length = 0;
        boolean chunked = false;
        for (String header = in.readLine();
                header != null && !header.isEmpty();
                header = in.readLine()) {
            chunked |= header.endsWith("chunked");
            if (header.startsWith("Content-Length:")) {
                length = Long.parseLong(header.replaceAll("\\D", ""));
            }
        }
        return chunked ? -1 : length;
    }

    private static void skipBody(BufferedReader in, long declared) throws IOException {
        boolean chunked = declared < 0;
        long length = declared;
        do {
            if (chunked) {
                length = Long.parseLong(Objects.requireNonNullElse(in.readLine(), "0"), 16);
            }
            if (in.skip(length) < length || (chunked && in.readLine() == null)) {
                throw new EOFException();
            }
        } while (chunked && length > 0);
    }

    private static String twice(String json) {
        return json.replace('#', '1') + "," + json.replace('#', '2');
    }

    private String answer(String request) {
        Matcher list = LISTS.matcher(request);
        if (list.matches()) {
            String more = list.group(1).equals("services") ? String.join("", created) : "";
            String content = CONTENTS.getOrDefault(list.group(1), "");
            boolean ofStack =
                    list.group(1).equals("tasks") && request.matches(".*(%22d%22|demo).*");
            return "[" + (ofStack ? content.replace("\"s\"", "\"d\"") : content) + more + "]";
        }
        if (request.matches("GET \\S*/logs\\?.*")) {
            String line =
                    (request.contains("timestamps") ? "2026-01-01T00:00:00.5Z " : "")
                            + "com.docker.swarm.node.id=n1,com.docker.swarm.task.id=t1 ready\n";
            return ("\1\0\0\0\0\0\0" + (char) line.length() + line).repeat(2);
        }
        if (request.matches("GET \\S*/tasks/t1 .*")) {
            return TASK.replace('#', '1');
        }
        if (request.matches("GET \\S*/nodes/(n|node)[12] .*")) {
            return NODE.replace('#', request.charAt(request.lastIndexOf(' ') - 1));
        }
        if (request.matches("GET \\S*/images/builder .*")) {
            return "{\"Engine\":\"28.0\",\"Buildx\":\"0.20\"}";
        }
        if (request.matches("GET /belt/v1/(deployments/|waits).*")) {
            var done =
                    new Report(
                            Report.Stage.SUCCEEDED,
                            true,
                            List.of(new Report.Line(Report.Line.Kind.DONE, "web", "converged")),
                            null);
            return "[{\"Payload\":\""
                    + Base64.getEncoder().encodeToString(RecordCodec.of(Report.class).encode(done))
                    + "\"}]";
        }
        if (request.startsWith("POST /belt/v1/sessions/query")) {
            return "[{\"Index\":0,\"Status\":200,\"Body\":\"{}\"}]";
        }
        if (request.startsWith("POST /belt/v1/images/volumes")) {
            return "{\"Volumes\":[]}\n";
        }
        if (request.startsWith("GET /belt/v1/container-features ")) {
            return "{\"Features\":[\""
                    + String.join("\",\"", ContainerFeatures.CURRENT.supported())
                    + "\"]}";
        }
        if (request.startsWith("POST /belt/v1/images/")) {
            return BUILT;
        }
        if (request.matches("GET \\S*/services/(demo_web|d)[ ?].*")) {
            return STACK_SERVICE;
        }
        return request.matches("GET \\S*/services/(web|s)[ ?].*") ? SERVICE : "{}";
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
