package belt.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class TlsLinkTest {
    private static final String HOST = "127.0.0.1";

    @TempDir private Path folder;

    private static TlsLink connect(Credentials own, TestNode node, String host) throws IOException {
        var socket = new Socket(node.server().getInetAddress(), node.server().getLocalPort());
        return TlsLink.over(socket, socket, own.context(), host);
    }

    private static <T> Future<T> start(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.startVirtualThread(task);
        return task;
    }

    /// Echoes its input with a key update after the first byte, and adds `!` when the input has ended.
    private static void echo(TestNode node) {
        var _ =
                start(() -> {
                    try (var socket = (SSLSocket) node.server().accept()) {
                        socket.getOutputStream().write(socket.getInputStream().read());
                        socket.startHandshake();
                        socket.getInputStream().transferTo(socket.getOutputStream());
                        socket.getOutputStream().write('!');
                    }
                    return true;
                });
    }

    private static void assertRejects(Credentials own, TestNode node, String host)
            throws IOException {
        echo(node);
        try (TlsLink link = connect(own, node, host)) {
            assertThatThrownBy(link.tls()::startHandshake).isInstanceOf(SSLException.class);
            assertThatThrownBy(() -> link.output().write(1)).isInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.2", "::1", "node2"})
    void rejectsACertificateForAnotherHost(String host) throws Exception {
        try (TestNode node = TestNode.listen(folder)) {
            assertRejects(node.credentials(), node, host);
        }
    }

    @Test
    void rejectsAnotherCaAnExpiredCertificateAndOlderProtocols() throws Exception {
        InstantSource now = InstantSource.system();
        try (TestNode node = TestNode.listen(folder);
                TestNode expired =
                        TestNode.listen(
                                Files.createDirectory(folder.resolve("other")),
                                InstantSource.offset(now, Duration.ofDays(-1100)),
                                now)) {
            assertRejects(expired.credentials(), node, HOST);
            assertRejects(expired.credentials(), expired, HOST);
            node.server().setEnabledProtocols(new String[] {"TLSv1.2"});
            assertRejects(node.credentials(), node, HOST);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "node1"})
    void readsWhileWritingAndAfterAHalfClose(String host) throws Exception {
        byte[] data = new byte[1_000_003];
        new Random(1).nextBytes(data);
        try (TestNode node = TestNode.listen(folder);
                TlsLink link = connect(node.credentials(), node, host)) {
            echo(node);
            link.tls().startHandshake();
            link.output().write(7);
            assertThat(link.input().read()).isEqualTo(7);
            Future<byte[]> echoed = start(() -> link.input().readNBytes(data.length));
            link.output().write(data);
            assertThat(echoed.get()).isEqualTo(data);
            link.shutdownOutput();
            assertThat(link.input().readAllBytes()).containsExactly('!');
        }
    }

    @Test
    void continuesAfterTimeouts() throws Exception {
        try (TestNode node = TestNode.listen(folder);
                TlsLink link = connect(node.credentials(), node, HOST)) {
            link.limitReads(Duration.ofMillis(1));
            assertThatThrownBy(link.tls()::startHandshake)
                    .isInstanceOf(SocketTimeoutException.class);
            echo(node);
            link.limitReads(Duration.ZERO);
            link.tls().startHandshake();
            link.limitReads(Duration.ofMillis(1));
            assertThatThrownBy(link.input()::read).isInstanceOf(SocketTimeoutException.class);
            link.limitReads(Duration.ZERO);
            link.output().write(7);
            assertThat(link.input().read()).isEqualTo(7);
        }
    }

    @Test
    void closingEndsAReadAndLaterCallsFail() throws Exception {
        try (TestNode node = TestNode.listen(folder)) {
            TlsLink link = connect(node.credentials(), node, HOST);
            try (var silent = (SSLSocket) node.server().accept()) {
                Future<Integer> reader =
                        start(() -> {
                            link.tls().startHandshake();
                            link.output().write(7);
                            return link.input().read();
                        });
                assertThat(silent.getInputStream().read()).isEqualTo(7);
                link.close();
                link.close();
                assertThatThrownBy(reader::get).hasCauseInstanceOf(IOException.class);
                assertThatThrownBy(() -> link.output().write(1)).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void closingEndsAWriteToANodeThatDoesNotRead() throws Exception {
        try (TestNode node = TestNode.listen(folder)) {
            TlsLink link = connect(node.credentials(), node, HOST);
            try (var silent = (SSLSocket) node.server().accept()) {
                Future<Boolean> writer =
                        start(() -> {
                            link.output().write(new byte[32 << 20]);
                            return true;
                        });
                assertThat(silent.getInputStream().read()).isZero();
                link.close();
                assertThatThrownBy(writer::get).hasCauseInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void anInterruptEndsTheReadOfAVirtualThread() throws Exception {
        try (TestNode node = TestNode.listen(folder);
                TlsLink link = connect(node.credentials(), node, HOST)) {
            echo(node);
            link.tls().startHandshake();
            Future<Integer> reader =
                    start(() -> {
                        Thread.currentThread().interrupt();
                        return link.input().read();
                    });
            assertThatThrownBy(reader::get).hasCauseInstanceOf(IOException.class);
        }
    }

    /// The issuer and the common name match, so only the extended key usage differs from a node's certificate.
    @Test
    void rejectsAnOperatorsCertificate() throws Exception {
        try (TestNode node = TestNode.listenAsOperator(folder)) {
            assertRejects(node.credentials(), node, "node1");
        }
    }
}
