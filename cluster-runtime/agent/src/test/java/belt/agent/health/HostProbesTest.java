package belt.agent.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostProbesTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int SERVER_FAILURE = 2;
    private static final int NO_SUCH_NAME = 3;

    @Test
    void writingLeavesNothingAndNamesTheKernelsReason(@TempDir Path directory) throws IOException {
        HostProbes.write(directory);
        HostProbes.write(directory.resolve("absent"));
        HostProbes.writeToExisting(directory);
        assertThatThrownBy(() -> HostProbes.writeToExisting(directory.resolve("absent")))
                .hasMessageContaining("removed");
        assertThat(directory).isEmptyDirectory();
        Path file = Files.createFile(directory.resolve("file"));
        assertThatThrownBy(() -> HostProbes.write(file)).hasMessage("Not a directory");
    }

    @Test
    void aNameServerIsMissedOnlyAfterOneHasReplied() throws Exception {
        try (var silent = new DatagramSocket(0, LOOPBACK);
                var replying = new DatagramSocket(0, LOOPBACK)) {
            var dead = new InetSocketAddress(LOOPBACK, silent.getLocalPort());
            var servers = new AtomicReference<>(List.of(dead));
            var probe = new NameServerProbe(servers::get, Duration.ofMillis(400));
            assertThatCode(probe::run).doesNotThrowAnyException();
            var question = new FutureTask<>(() -> reply(replying, NO_SUCH_NAME));
            Thread.ofPlatform().start(question);
            servers.set(List.of(dead, new InetSocketAddress(LOOPBACK, replying.getLocalPort())));
            probe.run();
            assertThat(question.get()).containsPattern("\rbelt-[0-9a-f]{8}\4test\0");
            servers.set(List.of(dead));
            assertThatThrownBy(probe::run).hasMessageContaining("timed out");
            servers.set(List.of());
            assertThatThrownBy(probe::run).hasMessageContaining("lists none");
            new NameServerProbe(List::of, Duration.ofMillis(400)).run();
        }
    }

    @Test
    void aCacheWithoutAnUpstreamIsMissedOnlyAfterItHadOne() throws Exception {
        try (var cache = new DatagramSocket(0, LOOPBACK)) {
            var probe =
                    new NameServerProbe(
                            () -> List.of(new InetSocketAddress(LOOPBACK, cache.getLocalPort())),
                            Duration.ofSeconds(30));
            var questions =
                    new FutureTask<>(() ->
                            List.of(
                                    reply(cache, SERVER_FAILURE),
                                    reply(cache, NO_SUCH_NAME),
                                    reply(cache, SERVER_FAILURE),
                                    reply(cache, NO_SUCH_NAME)));
            Thread.ofPlatform().start(questions);
            probe.run();
            probe.run();
            assertThatThrownBy(probe::run).hasMessageContaining("its upstream may be down");
            probe.run();
            assertThat(questions.get()).doesNotHaveDuplicates();
        }
    }

    private static String reply(DatagramSocket server, int code) throws IOException {
        var packet = new DatagramPacket(new byte[512], 512);
        server.receive(packet);
        packet.getData()[3] = (byte) code;
        server.send(packet);
        return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.ISO_8859_1);
    }
}
