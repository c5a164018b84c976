package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Real connections through the command and a node's API. The tasks report this process as theirs, so their ports are its own.
class PortForwardTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    @TempDir private Path folder;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private ServedWorld world;
    private ServerSocket service;
    private BeltRun forward;
    private int localPort;

    @BeforeEach
    void start() throws IOException {
        world = ServedWorld.in(folder, 1);
        service = new ServerSocket(0, 50, LOOPBACK);
        service.setSoTimeout(60_000);
        world.run()
                .belt(
                        0,
                        "service",
                        "create",
                        "-d",
                        "--name",
                        "shop_db",
                        "--label",
                        FakeTask.PROCESS + "=" + ProcessHandle.current().pid(),
                        "hello");
        world.served().awaitRest();
        Files.writeString(
                folder.resolve("compose.yaml"), "{name: shop, services: {db: {image: hello}}}");
        forward = new BeltRun(folder);
        forward.env.putAll(world.run().env);
        threads.execute(
                () -> forward.run("port-forward", "-q", "db", "0:" + service.getLocalPort()));
        Await.until(
                "the local port is printed",
                () -> forward.errSoFar() + forward.outSoFar(),
                text -> text.matches("(?s)(.*\\n)?\\d+\\n"));
        localPort = Integer.parseInt(forward.outSoFar().strip());
    }

    @AfterEach
    void stop() throws IOException {
        threads.shutdownNow();
        threads.close();
        service.close();
        world.close();
    }

    private Socket connect() throws IOException {
        var socket = new Socket(LOOPBACK, localPort);
        socket.setSoTimeout(60_000);
        return socket;
    }

    private void transfer(Socket from, Socket to) throws Exception {
        byte[] data = new byte[2 << 20];
        new Random(from.getLocalPort()).nextBytes(data);
        Future<?> sent =
                threads.submit(() -> {
                    from.getOutputStream().write(data);
                    from.shutdownOutput();
                    return from;
                });
        assertThat(Arrays.mismatch(to.getInputStream().readAllBytes(), data)).isEqualTo(-1);
        sent.get();
    }

    @Test
    void connectionsAreIndependentAndEitherSideCanFinishFirst() throws Exception {
        try (Socket unread = connect();
                Socket flooding = service.accept();
                Socket first = connect();
                Socket firstPeer = service.accept();
                Socket second = connect();
                Socket secondPeer = service.accept()) {
            Future<?> flood =
                    threads.submit(() -> {
                        byte[] block = new byte[1 << 16];
                        while (true) {
                            flooding.getOutputStream().write(block);
                        }
                    });
            transfer(first, firstPeer);
            transfer(secondPeer, second);
            transfer(firstPeer, first);
            transfer(second, secondPeer);
            assertThat(flood).isNotDone();
            unread.getInputStream().close();
            assertThatThrownBy(() -> flood.get(60, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void aNewConnectionWaitsForTheNextTaskAndAClosedPortIsReported() throws Exception {
        world.run().belt(1, "port-forward", "shop_db", localPort + ":80");
        assertThat(world.run().err).contains("cannot listen", "belt port-forward shop_db 0:80");

        int port = service.getLocalPort();
        service.close();
        try (Socket client = connect()) {
            assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketException.class);
        }
        Await.until(
                "the refusal is reported",
                forward::errSoFar,
                text -> text.contains("cannot connect to port " + port + " of shop_db"));

        service = new ServerSocket(port, 50, LOOPBACK);
        service.setSoTimeout(60_000);
        world.run().belt(0, "service", "scale", "-d", "shop_db=0");
        world.served().awaitRest();
        try (Socket client = connect()) {
            world.run().belt(0, "service", "scale", "-d", "shop_db=1");
            try (Socket peer = service.accept()) {
                transfer(client, peer);
            }
        }
    }
}
