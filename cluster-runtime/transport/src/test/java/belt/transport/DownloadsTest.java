package belt.transport;

import static org.assertj.core.api.Assertions.assertThat;

import belt.pki.NodeIdentity;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An HTTPS client that has only the cluster's root, like `curl --cacert`.
class DownloadsTest {
    private final TestCluster cluster = TestCluster.create();
    private final NodeIdentity manager = cluster.manager();

    @TempDir Path folder;

    private Optional<Downloads.Source> find(Downloads.Request request) throws Downloads.NotAllowed {
        if (!request.bearer().reveal().equals("open sesame")) {
            throw new Downloads.NotAllowed("not with this credential");
        }
        return switch (request.path()) {
            case "/neighbour" ->
                    Optional.of(new Downloads.Elsewhere("https://" + request.host() + "/file"));
            case "/later" -> Optional.of(new Downloads.Later());
            default ->
                    Optional.of(folder.resolve(request.path().substring(1)))
                            .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                            .map(Downloads.LocalFile::new);
        };
    }

    private String fetch(Wire wire, String request) throws Exception {
        var settings = StreamServer.Settings.of(Wire.anyPort(), () -> manager, Wire.CLOCK);
        try (var server = StreamServer.bind(wire.loops, settings, new Recorder(), this::find);
                var socket =
                        (SSLSocket)
                                trusting()
                                        .getSocketFactory()
                                        .createSocket("127.0.0.1", server.port())) {
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
            parameters.setEndpointIdentificationAlgorithm("HTTPS"); // certificate has the address
            socket.setSSLParameters(parameters);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private SSLContext trusting() throws Exception {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null);
        store.setCertificateEntry("root", belt.pki.Pem.certificates(manager.rootPem()).getFirst());
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static String get(String path, String credential) {
        return "GET %s HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\n\r\n"
                .formatted(path, credential);
    }

    @Test
    void handsAFileOutToWhoShowsTheCredential() throws Exception {
        byte[] content = "0123456789abcdef".repeat(100_000).getBytes(StandardCharsets.US_ASCII);
        Files.write(folder.resolve("file"), content);
        try (var wire = new Wire()) {
            String answer = fetch(wire, get("/file", "open sesame"));
            assertThat(answer).startsWith("HTTP/1.1 200 OK\r\n");
            assertThat(answer).contains("content-length: " + content.length + "\r\n");
            assertThat(answer.substring(answer.indexOf("\r\n\r\n") + 4))
                    .isEqualTo(new String(content, StandardCharsets.US_ASCII));
        }
    }

    @Test
    void saysWhyNot() throws Exception {
        Files.writeString(folder.resolve("file"), "secret");
        try (var wire = new Wire()) {
            assertThat(fetch(wire, get("/file", "please")))
                    .startsWith("HTTP/1.1 401 ")
                    .endsWith("not with this credential\n")
                    .doesNotContain("secret");
            assertThat(fetch(wire, get("/other", "open sesame"))).startsWith("HTTP/1.1 404 ");
            assertThat(fetch(wire, "POST /file HTTP/1.1\r\nHost: x\r\n\r\n"))
                    .startsWith("HTTP/1.1 405 ");
            assertThat(fetch(wire, "nonsense\r\n\r\n")).startsWith("HTTP/1.1 400 ");
        }
    }

    @Test
    void namesAnotherServerOrAnotherTime() throws Exception {
        try (var wire = new Wire()) {
            assertThat(fetch(wire, get("/neighbour", "open sesame")))
                    .startsWith("HTTP/1.1 307 ")
                    .contains("location: https://127.0.0.1/file\r\n");
            assertThat(fetch(wire, get("/later", "open sesame")))
                    .startsWith("HTTP/1.1 503 ")
                    .contains("retry-after: 2\r\n");
        }
    }

    @Test
    void aFileThatCannotBeReadIsAnAnswerToo() throws Exception {
        Files.createSymbolicLink(folder.resolve("file"), folder.resolve("gone"));
        try (var wire = new Wire()) {
            assertThat(fetch(wire, get("/file", "open sesame"))).startsWith("HTTP/1.1 500 ");
        }
    }
}
