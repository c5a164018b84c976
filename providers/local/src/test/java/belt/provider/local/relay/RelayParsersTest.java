package belt.provider.local.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RelayParsersTest {
    @Test
    void findsTheServerNameOfATlsClientAndSurvivesDamage() throws Exception {
        SSLEngine client = SSLContext.getDefault().createSSLEngine("registry.test", 443);
        client.setUseClientMode(true);
        ByteBuffer out = ByteBuffer.allocate(1 << 15);
        client.wrap(ByteBuffer.allocate(0), out);
        byte[] hello = Arrays.copyOf(out.array(), out.position());
        assertThat(greeting(hello)).isEqualTo(new Greeting.Tls("registry.test"));
        for (int at = 5; at < hello.length; at++) {
            byte[] damaged = hello.clone();
            damaged[at] = -1;
            assertThat(greeting(damaged)).isInstanceOf(Greeting.Tls.class);
            assertThat(greeting(Arrays.copyOf(hello, at))).isInstanceOf(Greeting.Tls.class);
        }
    }

    @Test
    void leavesOtherProtocolsAndRequestsToAProxyAlone() {
        for (String text :
                new String[] {
                    "",
                    "SSH-2.0-x\r\n",
                    "PRI * HTTP/2.0\r\n\r\n",
                    "GET http://a.test/ HTTP/1.1\r\n\r\n",
                    "G".repeat(1 << 17)
                }) {
            assertThat(greeting(text.getBytes(StandardCharsets.UTF_8)))
                    .isEqualTo(new Greeting.Other());
        }
    }

    @Test
    void refusesTruncatedQueries() throws Exception {
        byte[] query = HexFormat.of().parseHex("123401000001000000000000014104746573740000010001");
        assertThat(DnsQuery.parse(query).name()).isEqualTo("a.test");
        for (int length = 0; length < query.length; length++) {
            byte[] part = Arrays.copyOf(query, length);
            assertThatThrownBy(() -> DnsQuery.parse(part)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void answersWithOneAddressOrAFailure() throws Exception {
        String question = "014104746573740000010001";
        DnsQuery query =
                DnsQuery.parse(HexFormat.of().parseHex("123401000001000000000000" + question));
        assertThat(HexFormat.of().formatHex(query.answer(InetAddress.ofLiteral("192.0.2.1"))))
                .isEqualTo(
                        "123481800001000100000000" + question + "c00c00010001000000000004c0000201");
        assertThat(HexFormat.of().formatHex(query.failure()))
                .isEqualTo("123481820001000000000000" + question);
    }

    @Test
    void readsTheProxyVariables(@TempDir Path folder) throws IOException {
        var socks = Map.of("ALL_PROXY", "socks5://proxy.test:1080");
        assertThat(HostProxy.of(socks)).isEmpty();

        HostProxy proxy =
                HostProxy.of(
                                Map.of(
                                        "HTTPS_PROXY",
                                        "proxy.test:1",
                                        "NO_PROXY",
                                        "::1,.corp.test, 10.0.0.0/8,"))
                        .orElseThrow();
        assertThat(proxy.serves("a.test")).isTrue();
        assertThat(proxy.serves("a.corp.test")).isFalse();
        assertThat(proxy.serves("127.0.0.2")).isFalse();
        assertThat(proxy.serves("10.1.2.3")).isFalse();

        proxy.write(folder.resolve("proxy"));
        assertThat(HostProxy.find(folder.resolve("proxy")).orElseThrow().serves("a.test")).isTrue();
        assertThat(HostProxy.find(folder.resolve("proxy")).orElseThrow().serves("10.1.2.3"))
                .isFalse();
    }

    private static Greeting greeting(byte[] bytes) {
        return Greeting.read(new ByteArrayInputStream(bytes));
    }
}
