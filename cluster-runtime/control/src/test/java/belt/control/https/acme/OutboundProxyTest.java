package belt.control.https.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutboundProxyTest {
    @Test
    void honoursNoProxy(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("proxy.env");
        assertThat(OutboundProxy.find(file, "ca.test")).isEmpty();
        Files.writeString(
                file, "https_proxy='http://gateway.test:3128'\nno_proxy='.internal, a.test'\n");
        assertThat(OutboundProxy.find(file, "ca.test"))
                .contains(InetSocketAddress.createUnresolved("gateway.test", 3128));
        assertThat(OutboundProxy.find(file, "ca.internal")).isEmpty();
        assertThat(OutboundProxy.find(file, "a.test")).isEmpty();
    }
}
