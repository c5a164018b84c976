package belt.pki.tls;

import static org.assertj.core.api.Assertions.assertThat;

import belt.pki.CertificateRole;
import belt.pki.TestCluster;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class CheckingTrustManagerTest {
    private static final int BUFFER_BYTES = 1 << 16;

    @Test
    void checksAReturningClientAgainOnlyOnRequest() throws SSLException {
        assertThat(checksInTwoConnections(CheckingTrustManager::new)).isEqualTo(1);
        assertThat(checksInTwoConnections(CheckingTrustManager::onEveryConnection)).isEqualTo(2);
    }

    private static int checksInTwoConnections(
            BiFunction<ChainCheck<?>, ChainCheck<?>, CheckingTrustManager> trust)
            throws SSLException {
        var node = TestCluster.create(InstantSource.system()).node(CertificateRole.MANAGER);
        var keys = CurrentKeyManager.of(() -> node);
        var checks = new AtomicInteger();
        SSLContext servers =
                TlsContexts.of(keys, trust.apply(_ -> checks.incrementAndGet(), _ -> "anybody"));
        SSLContext clients = TlsContexts.of(keys, new CheckingTrustManager(_ -> "anybody"));
        for (int connection = 0; connection < 2; connection++) {
            SSLEngine server = servers.createSSLEngine();
            server.setUseClientMode(false);
            server.setNeedClientAuth(true);
            SSLEngine client = clients.createSSLEngine("manager.test", 2378);
            client.setUseClientMode(true);
            ByteBuffer up = ByteBuffer.allocate(BUFFER_BYTES);
            ByteBuffer down = ByteBuffer.allocate(BUFFER_BYTES);
            for (int record = 0; record < 30; record++) {
                step(client, down, up);
                step(server, up, down);
            }
            assertThat(server.getSession().getPeerCertificates()).isNotEmpty();
        }
        return checks.get();
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        engine.wrap(ByteBuffer.allocate(0), out);
        engine.unwrap(in.flip(), ByteBuffer.allocate(BUFFER_BYTES));
        in.compact();
        for (Runnable task = engine.getDelegatedTask();
                task != null;
                task = engine.getDelegatedTask()) {
            task.run();
        }
    }
}
