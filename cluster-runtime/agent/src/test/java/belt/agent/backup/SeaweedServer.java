package belt.agent.backup;

import belt.core.Deadline;
import belt.core.Sha256;
import belt.linux.Command;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/// An S3 server on loopback: SeaweedFS, as `dev/judges` installs it.
record SeaweedServer(Process process, int port) implements AutoCloseable {
    static final Path JUDGES = Path.of("/var/cache/belt-judges/bin");
    static final String KEY = "belt";
    static final String SECRET = "an/example+secret=";

    static SeaweedServer start(Path directory) throws IOException, InterruptedException {
        Path config =
                Files.writeString(
                        directory.resolve("s3.json"),
                        """
                        {"identities": [{"name": "belt", "actions": ["Admin"], "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                        """
                                .formatted(KEY, SECRET));
        var ports = new LinkedHashSet<Integer>();
        while (ports.size() < 8) {
            try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                ports.add(socket.getLocalPort());
            }
        }
        int port = ports.getFirst();
        var command =
                new ArrayList<>(
                        List.of(
                                JUDGES.resolve("weed").toString(),
                                "server",
                                "-s3",
                                "-ip=127.0.0.1",
                                "-ip.bind=127.0.0.1",
                                "-master.telemetry=false",
                                "-master.volumeSizeLimitMB=64",
                                "-master.peers=none",
                                "-volume.max=200",
                                "-s3.port.iceberg=0",
                                "-dir=" + directory,
                                "-s3.config=" + config));
        for (String part : List.of("s3", "master", "volume", "filer")) {
            command.add("-" + part + ".port=" + ports.removeFirst());
            command.add("-" + part + ".port.grpc=" + ports.removeFirst());
        }
        Path log = directory.resolve("log");
        var server =
                new SeaweedServer(
                        new ProcessBuilder(command)
                                .directory(directory.toFile())
                                .redirectErrorStream(true)
                                .redirectOutput(log.toFile())
                                .start(),
                        port);
        Deadline.in(Duration.ofMinutes(2))
                .await(Duration.ofMillis(200), () -> !server.process.isAlive() || server.listens());
        if (!server.listens()) {
            server.close();
            throw new AssertionError(Files.readString(log));
        }
        return server;
    }

    private boolean listens() {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    /// Sends a signed request with curl, and returns the body of the response.
    String request(String method, String path, Path body) throws IOException, InterruptedException {
        return Command.of(
                        "curl",
                        "-sS",
                        "--fail-with-body",
                        "--noproxy",
                        "*",
                        "--aws-sigv4",
                        "aws:amz:us-east-1:s3",
                        "-u",
                        KEY + ":" + SECRET,
                        "-X",
                        method,
                        "-H",
                        "Content-Type: application/octet-stream",
                        "-H",
                        "x-amz-content-sha256: " + Sha256.ofFile(body),
                        "--data-binary",
                        "@" + body,
                        url() + path)
                .output();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
