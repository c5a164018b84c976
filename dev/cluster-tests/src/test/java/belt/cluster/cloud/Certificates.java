package belt.cluster.cloud;

import belt.core.shell.ShellScript;
import belt.linux.Command;
import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// The test bed's certificate authority, and the one certificate that serves HTTPS and signs registry tokens.
///
/// @param authority the authority's certificate in PEM format
/// @param server the server's certificate and key
record Certificates(Path authority, KeyStore server) {
    private static final String ALIAS = "server";
    private static final String PASSWORD = "not-secret";

    static Certificates create(Path directory, List<String> names)
            throws IOException, InterruptedException {
        ShellScript script =
                ShellScript.load(Certificates.class, "certificates.sh")
                        .withArguments(List.of("DNS:" + String.join(",DNS:", names), PASSWORD));
        Command.of("sh", "-c", script.text()).in(directory).output();
        try {
            return new Certificates(
                    directory.resolve("ca.pem"),
                    KeyStore.getInstance(
                            directory.resolve("server.p12").toFile(), PASSWORD.toCharArray()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    SSLContext tls() {
        try {
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(server, PASSWORD.toCharArray());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Returns a JSON Web Token with these claims.
    String sign(Map<String, Object> claims) {
        try {
            String certificate =
                    Base64.getEncoder().encodeToString(server.getCertificate(ALIAS).getEncoded());
            String content =
                    segment(Map.of("typ", "JWT", "alg", "ES256", "x5c", List.of(certificate)))
                            + "."
                            + segment(claims);
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initSign((PrivateKey) server.getKey(ALIAS, PASSWORD.toCharArray()));
            signature.update(content.getBytes(StandardCharsets.US_ASCII));
            return content + "." + encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String segment(Map<String, Object> members) {
        return encode(new Gson().toJson(members).getBytes(StandardCharsets.UTF_8));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
