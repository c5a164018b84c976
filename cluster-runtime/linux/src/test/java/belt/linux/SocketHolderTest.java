package belt.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketHolderTest {
    @TempDir Path folder;

    private static ServerSocketChannel listen(Path path) throws IOException {
        var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(path));
        return server;
    }

    private static SocketChannel connect(Path path) throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(path));
    }

    @Test
    void clientsWaitWhileNobodyServesAndReachTheNextServer() throws IOException {
        Path shared = folder.resolve("shared");
        SocketHolder holder;
        try (var first = listen(shared)) {
            holder = SocketHolder.start(shared, List.of("sleep", "60"));
            assertThat(first.isOpen()).isTrue();
        }
        try (SocketChannel client = connect(shared)) {
            client.write(ByteBuffer.wrap("hello".getBytes(StandardCharsets.US_ASCII)));
            Path own = folder.resolve("own");
            try (var second = listen(own)) {
                holder.takeOver(own);
                try (SocketChannel accepted = second.accept()) {
                    ByteBuffer text = ByteBuffer.allocate(5);
                    accepted.read(text);
                    assertThat(new String(text.array(), StandardCharsets.US_ASCII))
                            .isEqualTo("hello");
                }
            }
        } finally {
            assertThat(holder.process().signal(9)).isTrue();
        }
    }

    @Test
    void findsTheListeningSocketAmongTheHoldersDescriptors() throws Exception {
        Path shared = folder.resolve("shared");
        SocketHolder holder =
                holderWithoutInput(shared, "exec sleep 60 9<&0 </dev/null 3<>/dev/udp/127.0.0.1/9");
        Path own = folder.resolve("own");
        try (var _ = connect(shared);
                var second = listen(own)) {
            holder.takeOver(own);
            try (SocketChannel accepted = second.accept()) {
                assertThat(accepted.getLocalAddress())
                        .isEqualTo(UnixDomainSocketAddress.of(shared));
            }
        } finally {
            assertThat(holder.process().signal(9)).isTrue();
        }
    }

    @Test
    void keepsItsOwnSocketIfTheHolderHasNone() throws Exception {
        SocketHolder holder =
                holderWithoutInput(folder.resolve("shared"), "exec sleep 60 </dev/null");
        Path own = folder.resolve("own");
        try (var second = listen(own);
                var _ = connect(own)) {
            assertThatThrownBy(() -> holder.takeOver(own))
                    .hasMessageEndingWith("holds no listening socket");
            try (SocketChannel accepted = second.accept()) {
                assertThat(accepted.isConnected()).isTrue();
            }
        } finally {
            assertThat(holder.process().signal(9)).isTrue();
        }
    }

    private static SocketHolder holderWithoutInput(Path shared, String script) throws Exception {
        try (var _ = listen(shared)) {
            SocketHolder holder = SocketHolder.start(shared, List.of("bash", "-c", script));
            Path name = Path.of("/proc/" + holder.process().pid() + "/comm");
            assertThat(
                            Deadline.in(Duration.ofSeconds(30))
                                    .await(Duration.ofMillis(5), () -> isSleep(name)))
                    .isTrue();
            return holder;
        }
    }

    private static boolean isSleep(Path name) {
        try {
            return Files.readString(name).strip().equals("sleep");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void saysThatNobodyListens() throws IOException {
        Path nothing = Files.createFile(folder.resolve("nothing"));
        assertThatThrownBy(() -> SocketHolder.start(nothing, List.of("sleep", "60")))
                .isInstanceOf(IOException.class)
                .hasMessage("no process is listening on " + nothing);
    }
}
